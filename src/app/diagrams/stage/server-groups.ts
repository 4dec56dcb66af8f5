import type { NodeId } from '../../../core/raft/node.js';
import type { Words } from '../../../i18n/en/words.js';
import type { ViolationProof } from '../../../teaching/explain/violation-proof.js';
import type { NetworkSide } from '../../../teaching/marks/network-sides.js';
import { noteFormOf, plainLine, strongLine, verdictLine, type NoteForm } from './note-forms.js';

/** Servers that share a band: a side of a partition, a set of voters, or the voters of a leader. */
export interface ServerGroup {
  readonly ids: readonly NodeId[];
  readonly tone: 'cool' | 'warm' | 'broken';
  /** Joins the patches of a band whose servers are not neighbours. */
  readonly letter?: string;
  /** The forms of its note, the preferred one first; none for a band without a note. */
  readonly forms: readonly NoteForm[];
  /** For screen readers. */
  readonly description: string;
}

/** The sequences of neighbours that some servers form on a ring, each clockwise. */
export function runsOfNeighbours<Item extends { readonly id: NodeId }>(
  ring: readonly Item[],
  ids: readonly NodeId[],
): readonly (readonly Item[])[] {
  const start = ring.findIndex(({ id }) => !ids.includes(id)) + 1;
  const runs: Item[][] = [[]];
  for (const item of [...ring.slice(start), ...ring.slice(0, start)]) {
    if (ids.includes(item.id)) runs.at(-1)?.push(item);
    else runs.push([]);
  }
  return runs.filter(({ length }) => length > 0);
}

export function groupsOfSides(
  sides: readonly NetworkSide[],
  ring: readonly { readonly id: NodeId }[],
  { stage }: Words,
): readonly ServerGroup[] {
  const scattered = sides.filter(({ ids }) => runsOfNeighbours(ring, ids).length > 1);
  return sides.map((side) => {
    const letter = 'ABCD'[scattered.indexOf(side)];
    const lettered = (text: string) => (letter ? stage.side.lettered(letter, text) : text);
    const formatCount = side.countsOnlyVoters ? stage.side.voters : stage.side.servers;
    const count = formatCount(side.count, side.size);
    const connected = stage.side.connected(count);
    const verdict = side.isMajority ? stage.side.majority : stage.side.noMajority;
    return {
      ids: side.ids,
      tone: side.isMajority ? 'cool' : 'warm',
      ...(letter && { letter }),
      forms: [
        noteFormOf([plainLine(lettered(connected)), verdictLine(verdict)]),
        noteFormOf([
          plainLine(lettered(count)),
          plainLine(stage.side.connected('').trim()),
          strongLine(verdict),
        ]),
        noteFormOf([strongLine(lettered(verdict))]),
      ],
      description: stage.side.inWords(side.ids, connected, verdict),
    };
  });
}

/** The voters of two leaders in one term, and the servers that both have counted. */
export function groupsOfTwoLeaders(
  { majorities, shared }: Extract<ViolationProof, { kind: 'majorities' }>,
  { stage }: Words,
): readonly ServerGroup[] {
  const groupOf = (ids: readonly NodeId[], tone: ServerGroup['tone'], title: string) => {
    const names = plainLine(ids.join(' '));
    const forms = [verdictLine(title), strongLine(title)].map((line) => noteFormOf([line, names]));
    return { ids, tone, forms, description: stage.groupInWords(title, ids) };
  };
  return [
    ...majorities.map(({ leader, voters }, i) =>
      groupOf(voters, i === 0 ? 'cool' : 'warm', stage.majorityOf(leader)),
    ),
    ...(shared.length === 0 ? [] : [groupOf(shared, 'broken', stage.countedTwice)]),
  ];
}
