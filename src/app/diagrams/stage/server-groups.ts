import type { NodeId } from '../../../core/raft/node.js';
import type { Words } from '../../../i18n/en/words.js';
import type { ViolationProof } from '../../../teaching/explain/violations/violation-proof.js';
import type { NetworkSide } from '../../../teaching/annotations/network-sides.js';
import {
  measureNoteLayout,
  plainLine,
  strongLine,
  verdictLine,
  type NoteLayout,
} from './labels/note-forms.js';

/** Servers that share a band: a side of a partition, a set of voters, or the voters of a leader. */
export interface ServerGroup {
  readonly ids: readonly NodeId[];
  readonly tone: 'cool' | 'warm' | 'broken';
  /** True for a side of a partition, which has an outline. */
  readonly isSide?: boolean;
  /** True for a side that the user is still choosing. Only its band may cross the current partition. */
  readonly isPlanned?: boolean;
  /** The leader whose voters these are. The text names it, and is therefore placed beside it. */
  readonly leader?: NodeId;
  /** The layouts of the text beside the band, in order of preference. The list is empty if the band has no text. */
  readonly forms: readonly NoteLayout[];
  /** The text for screen readers. */
  readonly description: string;
}

/** Returns a group whose band has only a name beside it. */
export const namedServerGroup = (
  name: string,
  ids: readonly NodeId[],
  tone: ServerGroup['tone'],
): ServerGroup => ({
  ids,
  tone,
  forms: [measureNoteLayout([strongLine(name)])],
  description: `${name}: ${ids.join(', ')}`,
});

export function serverGroupsOfPartition(
  sides: readonly NetworkSide[],
  { stage }: Words,
): readonly ServerGroup[] {
  return sides.map((side) => {
    const formatCount = side.countsOnlyVoters ? stage.side.voters : stage.side.servers;
    const count = formatCount(side.count, side.size);
    const connected = stage.side.connected(count);
    const verdict = side.isMajority ? stage.side.majority : stage.side.noMajority;
    return {
      ids: side.ids,
      isSide: true,
      tone: side.isMajority ? 'cool' : 'warm',
      forms: [
        measureNoteLayout([plainLine(connected), verdictLine(verdict)]),
        measureNoteLayout([
          plainLine(count),
          plainLine(stage.side.connected('').trim()),
          strongLine(verdict),
        ]),
        measureNoteLayout([strongLine(verdict)]),
      ],
      description: stage.side.inWords(side.ids, connected, verdict),
    };
  });
}

/**
 * Groups the voters of two leaders in one term, and the servers that both have counted. If the leaders may have miscounted,
 * their voters are not called a majority.
 */
export function voterGroupsOfRivalLeaders(
  { majorities, shared }: Extract<ViolationProof, { kind: 'majorities' }>,
  isCountDoubtful: boolean,
  { stage }: Words,
): readonly ServerGroup[] {
  const groupOf = (
    ids: readonly NodeId[],
    tone: ServerGroup['tone'],
    title: string,
    remarks: readonly string[] = [],
  ) => {
    const lines = [plainLine(ids.join(' ')), ...remarks.map(strongLine)];
    const forms = [verdictLine(title), strongLine(title)].map((line) =>
      measureNoteLayout([line, ...lines]),
    );
    return { ids, tone, forms, description: stage.groupInWords(title, [...ids, ...remarks]) };
  };
  return [
    ...majorities.map(({ leader, voters, claimedVotes }, i) => {
      const tone = i === 0 ? 'cool' : 'warm';
      if (claimedVotes === undefined) {
        const title = (isCountDoubtful ? stage.countedBy : stage.majorityOf)(leader);
        return { ...groupOf(voters, tone, title), leader };
      }
      const miscount = claimedVotes > voters.length ? [stage.asVotes(claimedVotes)] : [];
      const remarks = [...miscount, stage.side.noMajority];
      return { ...groupOf(voters, tone, stage.countedBy(leader), remarks), leader };
    }),
    ...(shared.length === 0 ? [] : [groupOf(shared, 'broken', stage.countedTwice)]),
  ];
}
