import { Suspense, useCallback } from 'react';
import { nodeInspectorWords } from '../../../../i18n/catalogs/node-inspector.js';
import type { NodeInspectorWords } from '../../../../i18n/en/node-inspector.js';
import type { NodeId } from '../../../../core/raft/node.js';
import { canLead } from '../../../../core/raft/quorum.js';
import { wasNeverReached, type RaftServer } from '../../../../core/server/raft-server.js';
import { findServer } from '../../../../core/simulation/world.js';
import { useApp, useWords, useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import { arePropsEqualIgnoringTimers } from '../../../store/util/equal-ignoring-timers.js';
import { GlossaryTerm } from '../../../ui/glossary-term.js';
import { PlayheadText } from '../../../ui/playhead-text.js';
import { displayedTimerOf, formatTimeLeft } from '../../../diagrams/stage/timer-display.js';
import { SessionAndSnapshotSections, CapabilityStatusSections } from './capability-sections.js';
import { InspectorField, InspectorSection, KeyValueList } from './inspector-section.js';
import { loadNodeKnowledge, PeerKnowledgeList } from '../server-knowledge/lazy.js';
import { DetailsToggle, useShowsDetails } from './details-toggle.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { PanicNote } from './panic-note.js';

interface ServerProps {
  readonly server: RaftServer;
}

/** Shows the details of a server that are not in the table of variables. */
export function NodeInspector({ id }: { readonly id: NodeId }) {
  const { stage } = useWords();
  const showsDetails = useShowsDetails();
  const words = useLocalizedCatalog(nodeInspectorWords);
  const { server } = useAppState(
    (state) => ({ server: findServer(state.moment.world, id) }),
    arePropsEqualIgnoringTimers,
  );
  const isViewpoint = useAppState((state) => state.viewpoint?.node === id);
  if (server === undefined) return <p className="faint">{words.hint}</p>;
  if (wasNeverReached(server)) {
    return (
      <>
        <h2 translate="no">{id}</h2>
        <p>{server.unrecorded ? stage.unlogged : stage.neverSeen}</p>
      </>
    );
  }
  return (
    <>
      <NodeHeader server={server} isViewpoint={isViewpoint} />
      <Suspense>{isViewpoint && <PeerKnowledgeList />}</Suspense>
      {server.panic !== null && <PanicNote node={id} />}
      <TimerField server={server} />
      {showsDetails && (
        <>
          <CapabilityStatusSections server={server} />
          <ContentSections server={server} />
          <SessionAndSnapshotSections server={server} />
        </>
      )}
    </>
  );
}

function NodeHeader({ server, isViewpoint }: ServerProps & { readonly isViewpoint: boolean }) {
  const words = useLocalizedCatalog(nodeInspectorWords);
  const { raftarium } = useApp();
  const { id, node } = server;
  const lastContact = useCallback(
    (time: number) => {
      const heardAt = findServer(raftarium.visiblePlayhead().moment.world, id)?.node.leaderHeardAt;
      return heardAt == null ? '' : words.heardAgo(Math.max(0, Math.floor(time - heardAt)));
    },
    [id, raftarium, words],
  );
  const isFollowing = server.status === 'up' && node.leadership === null && node.leaderId !== null;
  const showKnowledge = async () => (await loadNodeKnowledge()).toggleNodeView(raftarium, id);
  return (
    <>
      <header className="spread">
        <h2>{describeServer(server, words.titles)}</h2>
        <DetailsToggle />
      </header>
      <p className="muted">{isFollowing && <PlayheadText text={lastContact} />}</p>
      <button
        type="button"
        className="compact as-known"
        aria-pressed={isViewpoint}
        title={words.asKnownNote}
        onClick={() => void showKnowledge()}
      >
        {words.asKnown(id)}
      </button>
    </>
  );
}

function describeServer(server: RaftServer, titles: NodeInspectorWords['titles']): string {
  const { id, node } = server;
  // A server's log file may omit its role and its leader.
  if (server.unrecorded) return id;
  if (server.status === 'down' || server.status === 'unreachable') return titles[server.status](id);
  if (server.status === 'paused') return titles.frozen(id);
  if (node.leadership !== null) return titles.leads(id, node.currentTerm);
  if (node.candidacy !== null) return titles.asks(id);
  return node.leaderId === null ? titles.alone(id) : titles.follows(id, node.leaderId);
}

function ContentSections({
  server: {
    node: { log },
    machine,
  },
}: ServerProps): Markup {
  const words = useLocalizedCatalog(nodeInspectorWords);
  return (
    <>
      <InspectorField field="log">{words.entries(log.length - log.start)}</InspectorField>
      <InspectorSection title={<GlossaryTerm field="machine">{words.machine}</GlossaryTerm>}>
        {machine.size === 0 ? (
          <p className="note">{words.machineEmpty}</p>
        ) : (
          <KeyValueList machine={machine} />
        )}
      </InspectorSection>
    </>
  );
}

/** A leader's heartbeat timer, or another server's election timer. */
function TimerField({ server: { id, node, status } }: ServerProps) {
  const words = useLocalizedCatalog(nodeInspectorWords);
  const { raftarium } = useApp();
  // Read the timer from the playhead, because the `server` prop is not updated when only its timers change.
  const timeLeft = useCallback(
    (time: number) => {
      const current = findServer(raftarium.visiblePlayhead().moment.world, id)?.node;
      const timer = current === undefined ? null : displayedTimerOf(current);
      return timer === null ? '—' : words.timeLeft(formatTimeLeft(timer, time), timer.duration);
    },
    [id, raftarium, words],
  );
  const isLeader = node.leadership !== null;
  const isIdle = !isLeader && node.electionTimer === null && !canLead(node);
  const timerText = isIdle ? words.offNotVoter : <PlayheadText text={timeLeft} />;
  return (
    <p className="field spread">
      <GlossaryTerm field={isLeader ? 'heartbeat' : 'electionTimeout'}>
        {isLeader ? words.heartbeat : words.election}
      </GlossaryTerm>
      <span>{status === 'up' ? timerText : '—'}</span>
    </p>
  );
}
