import { Check } from 'lucide-react';
import { tallyVoterSet, type VoterSets } from '../../../core/raft/quorum.js';
import { useWords } from '../../ui/app-context.js';
import './majority-tallies.css';

interface Props {
  readonly voters: VoterSets;
  /** The servers that have voted, or that have an entry. */
  readonly counted: readonly string[];
  /** The name of the tally if there is only one set. */
  readonly singleSetLabel: (count: number, size: number) => string;
  readonly ariaLabel: (set: readonly string[], count: number, needed: number) => string;
}

/** Renders a tally for each set of voters, with one box per server and a divider at the majority. */
export function MajorityTallies({ voters, counted, singleSetLabel, ariaLabel }: Props) {
  const names = useWords().logAnnotations.sets;
  return voters.map((set, i) => {
    const { count, needed } = tallyVoterSet(set, counted);
    const jointName = i === 0 ? 'old' : 'new';
    const name = voters.length === 1 ? 'only' : jointName;
    const label = ariaLabel(set, count, needed);
    return (
      <div
        key={name}
        className={`set-tally line of-${name}`}
        role="img"
        aria-label={label}
        title={label}
      >
        <span>{name === 'only' ? singleSetLabel(count, set.length) : names[name]}</span>
        {set.map((id, k) => (
          <i key={id} className={`${k < count ? 'has' : ''} ${k + 1 === needed ? 'enough' : ''}`} />
        ))}
        {count >= needed && <Check size="1em" strokeWidth={4} />}
      </div>
    );
  });
}
