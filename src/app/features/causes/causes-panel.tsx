import { ArrowLeft, ArrowRight, X } from 'lucide-react';
import { useEffect, useRef } from 'react';
import type { Lead, Step, Trail } from '../../../teaching/explain/causal-chain.js';
import { causesWords } from '../../../i18n/catalogs/causes.js';
import type { CausesWords } from '../../../i18n/en/causes.js';
import { tell } from '../../../i18n/facts.js';
import { RPC_NAMES } from '../../../i18n/rpcs.js';
import { useAloud } from '../../ui/aloud.js';
import { useApp, useMessages, useSlice, useWordsOf } from '../../ui/app-context.js';
import { formatMs } from '../../ui/terms.js';
import { explainHere, stepFrom, walk } from './asking.js';
import { numberOf } from './steps.js';
import { useExplained } from '../../ui/use-explained.js';
import './causes.css';

/** The causes of the explained event, step by step. Pressing a step jumps to it. */
export function CausesPanel() {
  const words = useWordsOf(causesWords);
  const trail = useExplained();
  return trail === null ? (
    <Asking words={words} />
  ) : (
    <Explained key={trail.effect} trail={trail} words={words} />
  );
}

/** Shown while nothing is explained. */
function Asking({ words }: { readonly words: CausesWords }) {
  const { raftarium } = useApp();
  const early = useSlice((state) => state.moment.feed.length === 0);
  return (
    <div className="asking">
      <p className="note">{words.hint}</p>
      {early ? (
        <p className="empty">{words.early}</p>
      ) : (
        <button type="button" onClick={() => explainHere(raftarium)}>
          {words.ask}
        </button>
      )}
    </div>
  );
}

interface Props {
  readonly trail: Trail;
  readonly words: CausesWords;
}

function Explained({ trail, words }: Props) {
  const { raftarium } = useApp();
  const { facts } = useMessages();
  const now = useSlice((state) => state.moment.world.events);
  const { steps } = trail;
  const text = useAloud<HTMLParagraphElement>();
  const here = steps.findIndex(({ event }) => event === now);
  const [first, last] = [steps[0] as Step, steps.at(-1) as Step];

  return (
    <div className="causes-panel">
      <p className="why" ref={text}>
        {tell(facts, trail.fact).title}
        <small>
          {trail.steps.length === 1 && trail.steps[0]?.ends === 'far'
            ? words.ends.far
            : words.led(steps.length - 1, formatMs(last.at - first.at))}
        </small>
      </p>
      <div className="walk" role="group" aria-label={words.walk}>
        <WalkButton trail={trail} direction={-1} words={words} now={now} />
        <span className="place">{here >= 0 && words.place(here + 1, steps.length)}</span>
        <WalkButton trail={trail} direction={1} words={words} now={now} />
        <button
          type="button"
          className="icon"
          aria-label={words.letGo}
          title={words.letGo}
          onClick={() => raftarium.explain(null)}
        >
          <X size={17} />
        </button>
      </div>
      <ol aria-label={words.list}>
        {steps.toReversed().map((step) => (
          <li key={step.event}>
            <StepLine step={step} trail={trail} words={words} here={step.event === now} />
          </li>
        ))}
      </ol>
    </div>
  );
}

function WalkButton({
  trail,
  direction,
  words,
  now,
}: Props & { readonly direction: 1 | -1; readonly now: number }) {
  const { raftarium } = useApp();
  const back = direction === -1;
  return (
    <button
      type="button"
      className={back ? '' : 'icon'}
      aria-label={back ? undefined : words.next}
      title={back ? undefined : words.next}
      disabled={stepFrom(trail, now, direction) === null}
      onClick={() => walk(raftarium, trail, direction)}
    >
      {back ? (
        <>
          <ArrowLeft size={17} /> {words.walk}
        </>
      ) : (
        <ArrowRight size={17} />
      )}
    </button>
  );
}

/** A step: its number, event and time, and how it led to the next one. */
function StepLine({
  step,
  trail,
  words,
  here,
}: Props & { readonly step: Step; readonly here: boolean }) {
  const { raftarium } = useApp();
  const { event, at, leads, ends } = step;
  const button = useRef<HTMLButtonElement>(null);

  const wasHere = useRef(here);

  // Don't scroll when the panel opens, because a violation above the list must be seen first.
  useEffect(() => {
    if (here && !wasHere.current) button.current?.scrollIntoView({ block: 'nearest' });
    wasHere.current = here;
  }, [here]);

  return (
    <button
      type="button"
      ref={button}
      className={here ? 'here' : ''}
      aria-current={here ? 'step' : undefined}
      onClick={() => raftarium.seek(event)}
    >
      <b className="step-number">{numberOf(trail, event)}</b>
      <span className="what">
        <Sentence step={step} words={words} />
        {leads.map((lead) => (
          <small key={`${lead.to} ${lead.way.by}`}>
            <b>→ {numberOf(trail, lead.to)}</b> {inWords(lead, words)}
          </small>
        ))}
        {ends !== null && <small className="ends">{words.ends[ends]}</small>}
      </span>
      <time>{formatMs(at)}</time>
    </button>
  );
}

function Sentence({ step, words }: { readonly step: Step; readonly words: CausesWords }) {
  const { facts } = useMessages();
  if (step.facts.length === 0) return words.start;
  return step.facts.map((fact) => tell(facts, fact).title).join(words.between);
}

/** The connection between two steps, for example "by RequestVote, 11 ms". */
function inWords({ way, after }: Lead, words: CausesWords): string {
  if (way.by === 'state') return words.matters[way.matter];
  const ms = Math.round(after);
  if (way.by === 'timer') return words.timer(ms);
  const { exchange } = way.flight;
  const { path, phase } = exchange;
  if (phase === 'reply') return words.reply(ms);
  return path === '/request' ? words.forwarded(ms) : words.rpc(RPC_NAMES[path], ms);
}
