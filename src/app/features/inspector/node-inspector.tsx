import { Suspense, useEffect, useRef } from 'react';
import type { FieldId } from '../../../i18n/sources.js';
import { shortCommand } from '../../../i18n/short.js';
import { inspectorWords } from '../../../i18n/catalogs/inspector.js';
import type { NodeId } from '../../../core/raft/node.js';
import { canLead } from '../../../core/raft/quorum.js';
import { isRunning, isUnknown, standingOf, type Server } from '../../../core/server/server.js';
import { serverOf } from '../../../core/simulation/world.js';
import { ActButtons } from '../actions/act-buttons.js';
import { useApp, useMessages, useSlice, useWatched, useWordsOf } from '../../ui/app-context.js';
import { sameButTimers } from '../../store/equal-ignoring-timers.js';
import { Explained } from '../../ui/glossary-term.js';
import { READABLE, textIn, whenChanged } from '../../ui/frame-loop.js';
import { RoleIcon } from '../../ui/icons.js';
import { SheetButton } from '../../ui/sheet-button.js';
import { BEADS, beadsLeft, shareLeft, shownTimer, timeLeft } from '../../diagrams/stage/timers.js';
import { termClass } from '../../ui/terms.js';
import { StateBeyond, WorkBeyond } from './beyond.js';
import { Field, Group, Values } from './group.js';
import { loadNodeKnowledge, KnownOthers } from '../node-knowledge/lazy.js';
import './inspector.css';

/** A node's state in the order of Figure 2, its two timers, and the content of its state machine. */
export function NodeInspector({ id }: { readonly id: NodeId }) {
  const words = useMessages();
  const said = useWordsOf(inspectorWords);
  const { server } = useSlice(
    (state) => ({ server: serverOf(state.moment.world, id) }),
    sameButTimers,
  );
  const memoryOnly = useSlice((state) => state.moment.world.preset === 'memory-only');
  const isReal = useWatched();
  if (server === undefined) return <p className="empty">{said.empty}</p>;
  if (isUnknown(server)) {
    return (
      <>
        <Head server={server} />
        <p className="empty">{words.stage.neverSeen}</p>
      </>
    );
  }
  const { node } = server;
  const gone = !isRunning(server);
  const last = node.log.last();
  return (
    <>
      <Head server={server} />
      <Look node={id} />
      {server.panic !== null && (
        <p className="panic own">
          {said.panic} <code>{server.panic}</code>
        </p>
      )}
      <WorkBeyond server={server} />
      <Group
        title={said.persistent}
        note={
          memoryOnly
            ? said.persistentMemory
            : (isReal ? node.log.length : node.log.start) > 0
              ? said.onDisk(node.log.length)
              : said.persistentNote
        }
      >
        <Field field="currentTerm">{node.currentTerm}</Field>
        <Field field="votedFor">{node.votedFor ?? said.none}</Field>
        <Field field="log" list>
          {said.entries(node.log.length - node.log.start)}
          {last !== undefined && (
            <span
              className={`chip ${termClass(last.term)} ${gone ? 'kept' : node.commitIndex >= node.log.length ? 'committed' : 'stored'}`}
            >
              {shortCommand(last.command)} t{last.term}
            </span>
          )}
        </Field>
      </Group>
      <Group title={said.volatile} note={said.volatileNote}>
        <Field field="commitIndex">{gone ? '—' : node.commitIndex}</Field>
        <Field field="lastApplied">{gone ? '—' : node.lastApplied}</Field>
      </Group>
      <Group
        title={said.leaders}
        note={node.leadership === null ? said.notLeader : said.leadersNote}
      >
        <Progress field="nextIndex" indexes={node.leadership?.nextIndex} />
        <Progress field="matchIndex" indexes={node.leadership?.matchIndex} />
      </Group>
      <Timers server={server} />
      <Group title={<Explained field="machine">{said.machine}</Explained>} note={said.machineNote}>
        {Object.keys(server.machine).length === 0 ? (
          <p className="note">{said.machineEmpty}</p>
        ) : (
          <Values machine={server.machine} />
        )}
      </Group>
      <StateBeyond server={server} />
    </>
  );
}

function Head({ server }: { readonly server: Server }) {
  const words = useMessages();
  const role = standingOf(server);
  return (
    <header className="inspector-head">
      <h2>
        {server.id} <RoleIcon role={role} /> <span className="role-name">{words.roles[role]}</span>
      </h2>
      <div className="actions">
        <ActButtons on={{ kind: 'node', id: server.id }} />
        <SheetButton sheet="act">{words.acts.more}</SheetButton>
      </div>
    </header>
  );
}

/** Toggles the view of the cluster as this node knows it, and lists that knowledge. */
function Look({ node }: { readonly node: NodeId }) {
  const said = useWordsOf(inspectorWords);
  const { raftarium } = useApp();
  const isOn = useSlice((state) => state.lens?.node === node);
  const look = async () => (await loadNodeKnowledge()).lookThrough(raftarium, node);
  return (
    <>
      <button
        type="button"
        className="look"
        aria-pressed={isOn}
        title={said.asKnownNote}
        onClick={() => void look()}
      >
        {said.asKnown(node)}
      </button>
      <Suspense>{isOn && <KnownOthers />}</Suspense>
    </>
  );
}

function Progress({
  field,
  indexes,
}: {
  readonly field: FieldId;
  readonly indexes: Readonly<Record<NodeId, number>> | undefined;
}) {
  return (
    <Field field={field} list>
      {indexes === undefined
        ? '—'
        : Object.entries(indexes).map(([peer, index]) => (
            <span key={peer} className="pair">
              <small>{peer}</small> {index}
            </span>
          ))}
    </Field>
  );
}

/** Both timers; a stopped one shows the reason. The frame loop updates the remaining time. */
function Timers({ server }: { readonly server: Server }) {
  const words = useMessages();
  const said = useWordsOf(inspectorWords);
  const { frames } = useApp();
  const bar = useRef<HTMLElement>(null);
  const beads = useRef<HTMLSpanElement>(null);
  const left = useRef<HTMLElement>(null);
  const whole = useRef<HTMLSpanElement>(null);
  const { id, node, status } = server;
  const gone = status !== 'up';
  const leads = node.leadership !== null;
  const { election, heartbeat, of, offLeader, offNotLeader } = said;
  // A different timer needs new elements, without old content.
  const running = gone ? null : leads ? 'heartbeat' : node.electionTimer && 'election';
  useEffect(() => {
    if (running === null || left.current === null || whole.current === null) return undefined;
    const [leftText, wholeText] = [textIn(left.current), textIn(whole.current)];
    const writeShare = whenChanged((percent: number) => {
      if (bar.current !== null) bar.current.style.backgroundSize = `${percent}% 100%`;
    });
    const writeBeads = whenChanged((left: number) => {
      [...(beads.current?.children ?? [])].forEach((bead, i) => {
        bead.classList.toggle('left', i < left);
      });
    });
    const writeLeft = whenChanged((ms: string) => {
      leftText.data = ms;
    });
    const writeWhole = whenChanged((ms: number) => {
      wholeText.data = of(ms);
    });
    return frames.add(({ moment, time }) => {
      const now = serverOf(moment.world, id)?.node;
      const timer = now === undefined ? null : shownTimer(now);
      if (timer === null) return;
      const share = shareLeft(timer, time);
      writeShare(Math.round(100 * share));
      writeBeads(beadsLeft(share));
      writeLeft(timeLeft(timer, time));
      writeWhole(timer.duration);
    }, READABLE);
  }, [frames, id, of, running]);
  const off = status === 'down' ? said.offDown : status === 'paused' ? words.stage.frozen : '—';
  const remaining = (
    <span className="left-of">
      <b ref={left} /> <span ref={whole} />
    </span>
  );
  return (
    <Group title={said.timers}>
      <p className="timer-line">
        <Explained field="electionTimeout">{election}</Explained>
        <span className="timer-bar">{running === 'election' && <i ref={bar} />}</span>
        <span className="value">
          {gone
            ? off
            : leads
              ? offLeader
              : running === null
                ? canLead(node)
                  ? '—'
                  : said.offNotVoter
                : remaining}
        </span>
      </p>
      <p className="timer-line">
        <Explained field="heartbeat">{heartbeat}</Explained>
        <span key={`${leads}`} className="timer-beads" ref={leads ? beads : null}>
          {Array.from({ length: BEADS }, (_, i) => (
            <i key={i} />
          ))}
        </span>
        <span className="value">{gone ? off : leads ? remaining : offNotLeader}</span>
      </p>
    </Group>
  );
}
