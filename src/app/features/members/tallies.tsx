import { Check, CircleDashed } from 'lucide-react';
import { Fragment } from 'react';
import { without, type Ids } from '../../../teaching/explain/members/change.js';
import type { Voters } from '../../../core/raft/configuration.js';
import { tallyIn } from '../../../core/raft/quorum.js';
import { useMemberWords } from './hooks.js';
import './tallies.css';

export interface Counted {
  /** The servers that count, those that have rejected, and those that cannot reply. */
  readonly ids: Ids;
  readonly refused?: Ids;
  readonly silent?: Ids;
}

export const setName = (voters: Voters, i: number): 'only' | 'old' | 'new' =>
  voters.length === 1 ? 'only' : i === 0 ? 'old' : 'new';

/** One box for each server of a set, filled from the left, and a marker where the majority is reached. */
export function Fields({ set, ids, refused, silent }: Counted & { readonly set: Ids }) {
  const words = useMemberWords().tally;
  const { needed } = tallyIn(set, ids);
  const counted = set.filter((id) => ids.includes(id));
  const stateOf = (id: string) =>
    ids.includes(id)
      ? 'counts'
      : refused?.includes(id)
        ? 'says-no'
        : silent?.includes(id)
          ? 'silent'
          : '';
  return (
    <div className="tally-fields" role="img" aria-label={words.inWords(set, counted, needed)}>
      {[...counted, ...without(set, ids)].map((id, i) => (
        <Fragment key={id}>
          <b className={stateOf(id)}>{id}</b>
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

export function Reached({ isEnough }: { readonly isEnough: boolean }) {
  const Icon = isEnough ? Check : CircleDashed;
  return <Icon size="1em" strokeWidth={isEnough ? 4 : 3} aria-hidden="true" />;
}

export function Tallies({ voters, ...counted }: Counted & { readonly voters: Voters }) {
  const words = useMemberWords();
  return (
    <div className="set-tallies">
      {voters.map((set, i) => {
        const { count, needed, size } = tallyIn(set, counted.ids);
        const name = setName(voters, i);
        return (
          <Fragment key={name}>
            <span className="note">{name !== 'only' && words.steps[name]}</span>
            <Fields set={set} {...counted} />
            <strong>
              {count}/{size}
            </strong>
            <Reached isEnough={count >= needed} />
          </Fragment>
        );
      })}
    </div>
  );
}
