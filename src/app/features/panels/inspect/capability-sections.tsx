import { nodeInspectorWords } from '../../../../i18n/catalogs/node-inspector.js';
import { formatConfiguration } from '../../../../core/raft/configuration.js';
import type { RaftServer } from '../../../../core/server/raft-server.js';
import {
  stateInSnapshot,
  type SessionsByClient,
} from '../../../../core/server/state-machine-state.js';
import { rulesOf } from '../../../../core/simulation/world.js';
import { useWorldIgnoringTimers, useLocalizedCatalog } from '../../../ui/app-context.js';
import { PlayheadText } from '../../../ui/playhead-text.js';
import {
  describePendingRead,
  describeSnapshotStorage,
  describeCapabilityStatus,
  type CapabilityStatusTexts,
} from './describe-capability-status.js';
import { InspectorField, InspectorSection, KeyValueList } from './inspector-section.js';
import { NodeConfigurationSection } from './configuration-section.js';
import { withNonBreakingPhrases } from '../../../ui/non-breaking-phrases.js';

interface Props {
  readonly server: RaftServer;
}

/** A node's configuration, and the current state of its pre-vote, transfer, lease, reads and no-op. */
export function CapabilityStatusSections({ server }: Props) {
  const words = useLocalizedCatalog(nodeInspectorWords);
  const world = useWorldIgnoringTimers();
  const { node } = server;
  const reads = node.leadership?.beyond?.reads;
  const status = describeCapabilityStatus(words, world, node, world.time);
  const textAtTime = (part: keyof CapabilityStatusTexts) => (time: number) =>
    describeCapabilityStatus(words, world, node, time)[part] ?? '';

  return (
    <>
      {status.preVote !== null && (
        <InspectorSection title={words.preVote.title}>
          <p>{withNonBreakingPhrases(status.preVote)}</p>
        </InspectorSection>
      )}
      <NodeConfigurationSection server={server} world={world} />
      {status.transfer !== null && (
        <InspectorSection title={words.transfer.title}>
          <p>
            <PlayheadText text={textAtTime('transfer')} />
          </p>
        </InspectorSection>
      )}
      {status.heard !== null && (
        <InspectorSection title={words.contact.title}>
          <p>
            <PlayheadText text={textAtTime('heard')} />
          </p>
          {status.lease !== null && (
            <p>
              <PlayheadText text={textAtTime('lease')} />
            </p>
          )}
        </InspectorSection>
      )}
      {reads && rulesOf(world).readsByIndex() && (
        <InspectorSection
          title={words.reads.title}
          note={reads.length === 0 ? words.reads.none : undefined}
        >
          {reads.map((read) => (
            <p key={read.call} className="field spread">
              <code>{read.command}</code>
              <span>{withNonBreakingPhrases(describePendingRead(words, read))}</span>
            </p>
          ))}
        </InspectorSection>
      )}
      {status.noOp !== null && (
        <InspectorSection title={words.noOp.title}>
          <p>{withNonBreakingPhrases(status.noOp)}</p>
        </InspectorSection>
      )}
    </>
  );
}

export function SessionAndSnapshotSections({ server: { node, sessions } }: Props) {
  const words = useLocalizedCatalog(nodeInspectorWords);
  const world = useWorldIgnoringTimers();
  const rules = rulesOf(world);
  const { snapshot } = node.log;
  const snapshotState = stateInSnapshot(snapshot);
  return (
    <>
      {rules.hasSessions() && (
        <InspectorSection
          title={words.sessions.title}
          note={words.sessions[sessions.size === 0 ? 'none' : 'note']}
        >
          <SessionLines sessions={sessions} />
        </InspectorSection>
      )}
      {(snapshot !== null || rules.compacts()) && (
        <InspectorSection
          title={words.snapshot.title}
          note={describeSnapshotStorage(words, world, node)}
        >
          {snapshot && (
            <>
              <InspectorField field="lastIncludedIndex">
                {snapshot.lastIncludedIndex}
              </InspectorField>
              <InspectorField field="lastIncludedTerm">{snapshot.lastIncludedTerm}</InspectorField>
              {snapshot.lastConfig && (
                <InspectorField field="lastConfig">
                  {formatConfiguration(snapshot.lastConfig)}
                </InspectorField>
              )}
              <KeyValueList machine={snapshotState.machine} />
              <SessionLines sessions={snapshotState.sessions} />
            </>
          )}
        </InspectorSection>
      )}
    </>
  );
}

function SessionLines({ sessions }: { readonly sessions: SessionsByClient }) {
  const words = useLocalizedCatalog(nodeInspectorWords);
  return Object.entries(sessions.toRecord()).map(([client, { sequence, result, index }]) => (
    <p key={client} className="field spread session">
      <code>
        {client} #{sequence}
      </code>
      <span>
        {result ?? words.none} <span className="note">{words.sessions.at(index)}</span>
      </span>
    </p>
  ));
}
