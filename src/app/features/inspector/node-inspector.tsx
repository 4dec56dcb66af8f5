import { Suspense, useEffect, useRef } from 'react';
import type { GlossaryId } from '../../../i18n/glossary-sources.js';
import { shortCommand } from '../../../i18n/short-forms.js';
import { inspectorWords } from '../../../i18n/catalogs/inspector.js';
import type { NodeId } from '../../../core/raft/node.js';
import { canLead } from '../../../core/raft/quorum.js';
import {
  isServerRunning,
  wasNeverReached,
  roleOrStatusOf,
  type Server,
} from '../../../core/server/server.js';
import { findServer } from '../../../core/simulation/world.js';
import { ActionButtons } from '../actions/action-buttons.js';
import { useApp, useWords, useAppState, useIsLive, useCatalogWords } from '../../ui/app-context.js';
import { arePropsEqualIgnoringTimers } from '../../store/equal-ignoring-timers.js';
import { GlossaryTerm } from '../../ui/glossary-term.js';
import { TEXT_UPDATE_INTERVAL_MS, insertTextNode, skipUnchanged } from '../../ui/frame-loop.js';
import { RoleIcon } from '../../ui/icons.js';
import {
  HEARTBEAT_BEAD_COUNT,
  countFilledBeads,
  remainingTimerFraction,
  displayedTimerOf,
  formatTimeLeft,
} from '../../diagrams/stage/timer-display.js';
import { termColorClass } from '../../ui/formatting.js';
import { SessionAndSnapshotSections, CapabilityStatusSections } from './capability-sections.js';
import { InspectorField, InspectorSection, KeyValueList } from './inspector-section.js';
import { loadNodeKnowledge, PeerKnowledgeList } from '../node-knowledge/lazy.js';
import './inspector.css';

/** A node's state in the order of Figure 2, its two timers, and the content of its state machine. */
export function NodeInspector({ id }: { readonly id: NodeId }) {
  const words = useWords();
  const nodeWords = useCatalogWords(inspectorWords);
  const { server } = useAppState(
    (state) => ({ server: findServer(state.moment.world, id) }),
    arePropsEqualIgnoringTimers,
  );
  const memoryOnly = useAppState((state) => state.moment.world.preset === 'memory-only');
  const isLive = useIsLive();
  if (server === undefined) return <p className="empty">{nodeWords.empty}</p>;
  if (wasNeverReached(server)) {
    return (
      <>
        <NodeHeader server={server} />
        <p className="empty">{words.stage.neverSeen}</p>
      </>
    );
  }
  const { node } = server;
  const isStopped = !isServerRunning(server);
  const lastEntry = node.log.last();
  return (
    <>
      <NodeHeader server={server} />
      <NodeViewToggle node={id} />
      {server.panic !== null && (
        <p className="panic own">
          {nodeWords.panic} <code>{server.panic}</code>
        </p>
      )}
      <CapabilityStatusSections server={server} />
      <InspectorSection
        title={nodeWords.persistent}
        note={
          memoryOnly
            ? nodeWords.persistentMemory
            : (isLive ? node.log.length : node.log.start) > 0
              ? nodeWords.onDisk(node.log.length)
              : nodeWords.persistentNote
        }
      >
        <InspectorField field="currentTerm">{node.currentTerm}</InspectorField>
        <InspectorField field="votedFor">{node.votedFor ?? nodeWords.none}</InspectorField>
        <InspectorField field="log" list>
          {nodeWords.entries(node.log.length - node.log.start)}
          {lastEntry !== undefined && (
            <span
              className={`chip ${termColorClass(lastEntry.term)} ${isStopped ? 'kept' : node.commitIndex >= node.log.length ? 'committed' : 'stored'}`}
            >
              {shortCommand(lastEntry.command)} t{lastEntry.term}
            </span>
          )}
        </InspectorField>
      </InspectorSection>
      <InspectorSection title={nodeWords.volatile} note={nodeWords.volatileNote}>
        <InspectorField field="commitIndex">{isStopped ? '—' : node.commitIndex}</InspectorField>
        <InspectorField field="lastApplied">{isStopped ? '—' : node.lastApplied}</InspectorField>
      </InspectorSection>
      <InspectorSection
        title={nodeWords.leaders}
        note={node.leadership === null ? nodeWords.notLeader : nodeWords.leadersNote}
      >
        <FollowerIndexes field="nextIndex" indexes={node.leadership?.nextIndex} />
        <FollowerIndexes field="matchIndex" indexes={node.leadership?.matchIndex} />
      </InspectorSection>
      <TimersSection server={server} />
      <InspectorSection
        title={<GlossaryTerm field="machine">{nodeWords.machine}</GlossaryTerm>}
        note={nodeWords.machineNote}
      >
        {Object.keys(server.machine).length === 0 ? (
          <p className="note">{nodeWords.machineEmpty}</p>
        ) : (
          <KeyValueList machine={server.machine} />
        )}
      </InspectorSection>
      <SessionAndSnapshotSections server={server} />
    </>
  );
}

function NodeHeader({ server }: { readonly server: Server }) {
  const words = useWords();
  const role = roleOrStatusOf(server);
  return (
    <header className="inspector-head">
      <h2>
        {server.id} <RoleIcon role={role} /> <span className="role-name">{words.roles[role]}</span>
      </h2>
      <div className="actions">
        <ActionButtons selection={{ kind: 'node', id: server.id }} />
      </div>
    </header>
  );
}

/** Toggles the view of the cluster as this node knows it, and lists that knowledge. */
function NodeViewToggle({ node }: { readonly node: NodeId }) {
  const nodeWords = useCatalogWords(inspectorWords);
  const { raftarium } = useApp();
  const isOn = useAppState((state) => state.viewpoint?.node === node);
  const toggle = async () => (await loadNodeKnowledge()).toggleNodeView(raftarium, node);
  return (
    <>
      <button
        type="button"
        className="look"
        aria-pressed={isOn}
        title={nodeWords.asKnownNote}
        onClick={() => void toggle()}
      >
        {nodeWords.asKnown(node)}
      </button>
      <Suspense>{isOn && <PeerKnowledgeList />}</Suspense>
    </>
  );
}

function FollowerIndexes({
  field,
  indexes,
}: {
  readonly field: GlossaryId;
  readonly indexes: Readonly<Record<NodeId, number>> | undefined;
}) {
  return (
    <InspectorField field={field} list>
      {indexes === undefined
        ? '—'
        : Object.entries(indexes).map(([peer, index]) => (
            <span key={peer} className="pair">
              <small>{peer}</small> {index}
            </span>
          ))}
    </InspectorField>
  );
}

/** Both timers; a stopped one shows the reason. The frame loop updates the remaining time. */
function TimersSection({ server }: { readonly server: Server }) {
  const words = useWords();
  const nodeWords = useCatalogWords(inspectorWords);
  const { frames } = useApp();
  const bar = useRef<HTMLElement>(null);
  const beads = useRef<HTMLSpanElement>(null);
  const remainingRef = useRef<HTMLElement>(null);
  const durationRef = useRef<HTMLSpanElement>(null);
  const { id, node, status } = server;
  const isStopped = status !== 'up';
  const isLeader = node.leadership !== null;
  const { election, heartbeat, of, offLeader, offNotLeader } = nodeWords;
  // A different timer needs new elements, without old content.
  const runningTimer = isStopped ? null : isLeader ? 'heartbeat' : node.electionTimer && 'election';
  useEffect(() => {
    if (runningTimer === null || remainingRef.current === null || durationRef.current === null)
      return undefined;
    const [remainingText, durationText] = [
      insertTextNode(remainingRef.current),
      insertTextNode(durationRef.current),
    ];
    const writeBar = skipUnchanged((percent: number) => {
      if (bar.current !== null) bar.current.style.backgroundSize = `${percent}% 100%`;
    });
    const writeBeads = skipUnchanged((count: number) => {
      [...(beads.current?.children ?? [])].forEach((bead, i) => {
        bead.classList.toggle('left', i < count);
      });
    });
    const writeRemaining = skipUnchanged((ms: string) => {
      remainingText.data = ms;
    });
    const writeDuration = skipUnchanged((ms: number) => {
      durationText.data = of(ms);
    });
    return frames.add(({ moment, time }) => {
      const currentNode = findServer(moment.world, id)?.node;
      const timer = currentNode === undefined ? null : displayedTimerOf(currentNode);
      if (timer === null) return;
      const fraction = remainingTimerFraction(timer, time);
      writeBar(Math.round(100 * fraction));
      writeBeads(countFilledBeads(fraction));
      writeRemaining(formatTimeLeft(timer, time));
      writeDuration(timer.duration);
    }, TEXT_UPDATE_INTERVAL_MS);
  }, [frames, id, of, runningTimer]);
  const stoppedText =
    status === 'down' ? nodeWords.offDown : status === 'paused' ? words.stage.frozen : '—';
  const remaining = (
    <span className="left-of">
      <b ref={remainingRef} /> <span ref={durationRef} />
    </span>
  );
  return (
    <InspectorSection title={nodeWords.timers}>
      <p className="timer-line">
        <GlossaryTerm field="electionTimeout">{election}</GlossaryTerm>
        <span className="timer-bar">{runningTimer === 'election' && <i ref={bar} />}</span>
        <span className="value">
          {isStopped
            ? stoppedText
            : isLeader
              ? offLeader
              : runningTimer === null
                ? canLead(node)
                  ? '—'
                  : nodeWords.offNotVoter
                : remaining}
        </span>
      </p>
      <p className="timer-line">
        <GlossaryTerm field="heartbeat">{heartbeat}</GlossaryTerm>
        <span key={`${isLeader}`} className="timer-beads" ref={isLeader ? beads : null}>
          {Array.from({ length: HEARTBEAT_BEAD_COUNT }, (_, i) => (
            <i key={i} />
          ))}
        </span>
        <span className="value">
          {isStopped ? stoppedText : isLeader ? remaining : offNotLeader}
        </span>
      </p>
    </InspectorSection>
  );
}
