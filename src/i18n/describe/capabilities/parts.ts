import type { Joint } from '../../../core/raft/quorum.js';
import type { Fact } from '../../../core/simulation/facts.js';
import { commandInText } from '../../short.js';
import { say } from '../../texts.js';

export type Of<Kind extends Fact['kind']> = Extract<Fact, { kind: Kind }>;

export const short = <F extends { readonly command: string }>(f: F) => ({
  ...f,
  command: commandInText(f.command),
});

/** `2 of 3 nodes`, `2 of 3 voters`, or that for both the old and the new voters. */
export const share = (count: number, size: number, { old, ofVoters }: Joint) =>
  old === undefined
    ? say(ofVoters ? 'of-voters' : 'of-nodes', { count, size })
    : say('of-both', { count, size, oldCount: old.count, oldSize: old.size });

/** A reply to a candidate that needs two majorities; null if it needs one. */
export const countedInBoth = ({ old, ...f }: Of<'vote-counted' | 'pre-vote-counted'>) => {
  if (old === undefined) return null;
  const [hasOld, hasNew] = [old.count >= old.needed, f.votes >= f.needed];
  const reply = say(f.granted ? 'says-yes' : 'says-no', f);
  const counts = say('yes-in-both', { ...f, oldCount: old.count, oldNeeded: old.needed });
  return hasOld === hasNew ? [reply, counts] : [say(hasOld ? 'lacks-new' : 'lacks-old', f), counts];
};

/** True if the count is among the voters of a configuration, rather than among all nodes. */
export const isAmongVoters = ({ ofVoters, old }: Joint): boolean =>
  ofVoters === true || old !== undefined;

/** `entry 4`, or `entries 4 to 6`. */
export const range = (first: number, last: number) =>
  say(first === last ? 'one-index' : 'indexes', { first, last });

/** `was empty`, or `ended at index 4 in term 2`. */
export const ending = (index: number, term: number) =>
  index === 0 ? say('was-empty') : say('ended', { index, term });

/** With leases, a node treats its own start like a message from a leader that it has forgotten. */
export const lastHeard = ({
  leader,
  ago,
}: {
  readonly leader: string | null;
  readonly ago: number;
}) => say(leader === null ? 'heard-or-started' : 'heard-leader', { ago: Math.round(ago) });
