import { X } from 'lucide-react';
import { memo, useEffect } from 'react';
import { useStore } from 'zustand';
import type { Messages } from '../../../i18n/en/messages.js';
import type { WhichRaftWords } from '../../../i18n/en/which-raft.js';
import { whichRaftWords } from '../../../i18n/catalogs/which-raft.js';
import type { Announcer } from '../../ui/announcer.js';
import { useApp, useMessages, useSlice, useWordsOf } from '../../ui/app-context.js';
import { formatMs, termClass } from '../../ui/terms.js';
import { sayingOf } from '../../diagrams/headline/paused-headline.js';
import { stretchesIn } from '../../diagrams/space-time/lanes.js';
import { PlaybackButtons } from '../playback/playback-buttons.js';
import { playbackActionOf } from '../playback/player.js';
import { createAnimationLoop } from '../../ui/animation-loop.js';
import { SIDES, type Duet, type Side } from './paired-runs.js';

interface Props {
  readonly duet: Duet;
  readonly onClose: () => void;
}

/** Controls the shared clock of both runs, with the same buttons and keys as the page's playback bar. */
export function Controls({ duet, onClose }: Props) {
  const messages = useMessages();
  const { transport } = messages;
  const words = useWordsOf(whichRaftWords);
  const playing = useStore(duet.clock, (state) => state.playing);
  const time = useStore(duet.clock, (state) => Math.floor(state.time));
  useEffect(() => (playing ? keepTicking(duet) : undefined), [duet, playing]);
  const presenting = useSlice((state) => state.presenting);
  const { root, announcer } = useApp();
  useEffect(() => tellSteps(duet, announcer, messages, words), [duet, announcer, messages, words]);
  useEffect(() => takeKeys({ duet, onClose }, presenting, root), [duet, onClose, presenting, root]);
  return (
    <section className="transport of-difference" aria-label={transport.title}>
      <PlaybackButtons playing={playing} toggle={duet.toggle} step={duet.step} />
      <div className="clock">
        <p role="timer" aria-label={transport.time}>
          <b>{formatMs(time)}</b> ms
        </p>
      </div>
      <div className="both-runs">
        {SIDES.map((side) => (
          <Leaders key={side} duet={duet} side={side} />
        ))}
        <input
          type="range"
          aria-label={words.twice}
          aria-valuetext={`${time} ms`}
          min={duet.from}
          max={duet.to}
          value={time}
          onChange={(event) => duet.seek(event.target.valueAsNumber)}
        />
      </div>
      <button type="button" className="foot-menu" aria-label={words.close} onClick={onClose}>
        <X size="1.2em" aria-hidden="true" /> <span>{words.close}</span>
      </button>
    </section>
  );
}

/** Announces the headlines of both runs wherever the user steps to. */
function tellSteps(
  duet: Duet,
  announcer: Announcer,
  messages: Messages,
  words: WhichRaftWords,
): () => void {
  return duet.clock.subscribe(({ time, playing }, before) => {
    // The comparison opens paused, and plays at once.
    if (playing) announcer.say('', 'moment');
    if (playing || before.playing) return;
    const headlines = SIDES.map((side) => {
      const { moment } = duet.halves[side].raftarium.playhead();
      return words.inHalf[side](sayingOf(moment, messages).title);
    });
    announcer.say(messages.headline.at(formatMs(Math.floor(time)), headlines), 'moment');
  });
}

/** A bar that has a term's colour while a node leads it. */
const Leaders = memo(function Leaders({
  duet,
  side,
}: {
  readonly duet: Duet;
  readonly side: Side;
}) {
  const percent = (ms: number) => `${(100 * ms) / (duet.to - duet.from)}%`;
  const led = duet.halves[side].story.last.timeline.lanes
    .flatMap((lane) => stretchesIn(lane, [duet.from, duet.to]))
    .filter(({ role }) => role === 'leader')
    .toSorted((a, b) => a.term - b.term);
  return (
    <>
      <small aria-hidden="true">{useWordsOf(whichRaftWords).halves[side]}</small>
      <span>
        {led.map(({ from, to, term }) => (
          <i
            key={`${term} ${from}`}
            className={termClass(term)}
            style={{ left: percent(from - duet.from), width: percent(to - from) }}
          />
        ))}
      </span>
    </>
  );
});

/** True while the presenter has blacked out the screen. The runs wait, and the next key only restores the screen. */
const isBlack = () => document.querySelector('dialog.black') !== null;

function keepTicking(duet: Duet): () => void {
  const loop = createAnimationLoop(
    () => duet.clock.getState().playing,
    (elapsedMs) => {
      if (!isBlack()) duet.tick(elapsedMs);
    },
  );
  loop.request();
  return loop.cancel;
}

/**
 * Handles keys before the page does, so that none acts on the hidden run. The keys for the black screen still reach the
 * page.
 */
function takeKeys({ duet, onClose }: Props, presenting: boolean, root: Element): () => void {
  function onKeyDown(event: KeyboardEvent): void {
    const { key, target, ctrlKey, metaKey, altKey } = event;
    const isAt = (selector: string) => (target as Partial<Element>).matches?.(selector) === true;
    if (ctrlKey || metaKey || altKey || key === 'Tab' || isAt('select, [type="number"]')) return;
    if (/^[b.]$/i.test(key) || isBlack() || event.defaultPrevented) return;
    event.stopPropagation();
    if (key === ' ' && isAt('button, summary, [type="checkbox"]')) return;
    const act = key === 'Escape' ? onClose : playbackActionOf(duet, key, presenting);
    if (act === null) return;
    event.preventDefault();
    act();
  }
  const listening = new AbortController();
  for (const one of [window, root.ownerDocument.defaultView]) {
    one?.addEventListener('keydown', onKeyDown, { capture: true, signal: listening.signal });
  }
  return () => listening.abort();
}
