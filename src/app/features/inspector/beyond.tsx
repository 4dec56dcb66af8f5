import { inspectorWords } from '../../../i18n/catalogs/inspector.js';
import { formatConfiguration } from '../../../core/raft/configuration.js';
import type { Server } from '../../../core/server/server.js';
import { stateOf, type Sessions } from '../../../core/server/state.js';
import { rulesOf } from '../../../core/simulation/world.js';
import { useStill, useWordsOf } from '../../ui/app-context.js';
import { Written } from '../../ui/frame-text.js';
import { readNote, snapshotNote, workOf, type Work } from './beyond-texts.js';
import { Field, Group, Values } from './group.js';
import { MembersOf } from './members.js';

interface Props {
  readonly server: Server;
}

/** A node's configuration, and the current state of its pre-vote, transfer, lease, reads and no-op. */
export function WorkBeyond({ server }: Props) {
  const words = useWordsOf(inspectorWords);
  const world = useStill();
  const { node } = server;
  const reads = node.leadership?.beyond?.reads;
  const work = workOf(words, world, node, world.time);
  const ticking = (part: keyof Work) => (time: number) =>
    workOf(words, world, node, time)[part] ?? '';

  return (
    <>
      {work.preVote !== null && (
        <Group title={words.preVote.title}>
          <p>{work.preVote}</p>
        </Group>
      )}
      <MembersOf server={server} world={world} />
      {work.transfer !== null && (
        <Group title={words.transfer.title}>
          <p>
            <Written text={ticking('transfer')} />
          </p>
        </Group>
      )}
      {work.heard !== null && (
        <Group title={words.contact.title}>
          <p>
            <Written text={ticking('heard')} />
          </p>
          {work.lease !== null && (
            <p>
              <Written text={ticking('lease')} />
            </p>
          )}
        </Group>
      )}
      {reads && rulesOf(world).readsByIndex() && (
        <Group title={words.reads.title} note={reads.length === 0 ? words.reads.none : undefined}>
          {reads.map((read) => (
            <p key={read.call} className="field">
              <code>{read.command}</code>
              <span>{readNote(words, read)}</span>
            </p>
          ))}
        </Group>
      )}
      {work.noOp !== null && (
        <Group title={words.noOp.title}>
          <p>{work.noOp}</p>
        </Group>
      )}
    </>
  );
}

export function StateBeyond({ server: { node, sessions } }: Props) {
  const words = useWordsOf(inspectorWords);
  const world = useStill();
  const rules = rulesOf(world);
  const { snapshot } = node.log;
  const saved = stateOf(snapshot);
  return (
    <>
      {rules.hasSessions() && (
        <Group
          title={words.sessions.title}
          note={words.sessions[Object.keys(sessions).length === 0 ? 'none' : 'note']}
        >
          <SessionLines sessions={sessions} />
        </Group>
      )}
      {(snapshot !== null || rules.compacts()) && (
        <Group title={words.snapshot.title} note={snapshotNote(words, world, node)}>
          {snapshot && (
            <>
              <Field field="lastIncludedIndex">{snapshot.lastIncludedIndex}</Field>
              <Field field="lastIncludedTerm">{snapshot.lastIncludedTerm}</Field>
              {snapshot.lastConfig && (
                <Field field="lastConfig">{formatConfiguration(snapshot.lastConfig)}</Field>
              )}
              <Values machine={saved.machine} />
              <SessionLines sessions={saved.sessions} />
            </>
          )}
        </Group>
      )}
    </>
  );
}

function SessionLines({ sessions }: { readonly sessions: Sessions }) {
  const words = useWordsOf(inspectorWords);
  return Object.entries(sessions).map(([client, { sequence, result, index }]) => (
    <p key={client} className="field session">
      <code>
        {client} #{sequence}
      </code>
      <span>
        {result ?? words.none} <span className="note">{words.sessions.at(index)}</span>
      </span>
    </p>
  ));
}
