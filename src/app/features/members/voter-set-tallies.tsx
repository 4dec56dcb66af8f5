import { Check, CircleDashed } from 'lucide-react';
import { Fragment } from 'react';
import { withoutNodes, type NodeIds } from '../../../teaching/explain/members/voter-change.js';
import type { VoterSets } from '../../../core/raft/configuration.js';
import { tallyVoterSet } from '../../../core/raft/quorum.js';
import { useMemberWords } from './hooks.js';
import './voter-set-tallies.css';

export interface TallyVotes {
  /** The servers that count, those that have rejected, and those that cannot reply. */
  readonly ids: NodeIds;
  readonly refused?: NodeIds;
  readonly silent?: NodeIds;
}

export const voterSetName = (voters: VoterSets, i: number): 'only' | 'old' | 'new' =>
  voters.length === 1 ? 'only' : i === 0 ? 'old' : 'new';

/** One box for each server of a set, filled from the left, and a marker where the majority is reached. */
export function QuorumTallyBar({
  set,
  ids,
  refused,
  silent,
}: TallyVotes & { readonly set: NodeIds }) {
  const words = useMemberWords().tally;
  const { needed } = tallyVoterSet(set, ids);
  const counted = set.filter((id) => ids.includes(id));
  const classFor = (id: string) =>
    ids.includes(id)
      ? 'counts'
      : refused?.includes(id)
        ? 'says-no'
        : silent?.includes(id)
          ? 'silent'
          : '';
  return (
    <div className="tally-fields" role="img" aria-label={words.inWords(set, counted, needed)}>
      {[...counted, ...withoutNodes(set, ids)].map((id, i) => (
        <Fragment key={id}>
          <b className={classFor(id)}>{id}</b>
          {i + 1 === needed && (
            <i>
              <span>{words.majority}</span>
            </i>
          )}
        </Fragment>
      ))}
    </div>
  );
}

export function QuorumReachedIcon({ isEnough }: { readonly isEnough: boolean }) {
  const Icon = isEnough ? Check : CircleDashed;
  return <Icon size="1em" strokeWidth={isEnough ? 4 : 3} aria-hidden="true" />;
}

export function VoterSetTallies({
  voters,
  ...counted
}: TallyVotes & { readonly voters: VoterSets }) {
  const words = useMemberWords();
  return (
    <div className="set-tallies">
      {voters.map((set, i) => {
        const { count, needed, size } = tallyVoterSet(set, counted.ids);
        const name = voterSetName(voters, i);
        return (
          <Fragment key={name}>
            <span className="note">{name !== 'only' && words.steps[name]}</span>
            <QuorumTallyBar set={set} {...counted} />
            <strong>
              {count}/{size}
            </strong>
            <QuorumReachedIcon isEnough={count >= needed} />
          </Fragment>
        );
      })}
    </div>
  );
}
