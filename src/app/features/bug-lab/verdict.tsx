import { repeatedBy } from '../../../core/history/rerun.js';
import { tellViolation } from '../../../i18n/facts.js';
import { useExplained } from '../../ui/use-explained.js';
import { useApp, useMessages, useSlice, useWatched } from '../../ui/app-context.js';
import { formatMs } from '../../ui/terms.js';
import { useChief } from './primary-violation.js';
import { EvidencePanel } from './evidence.js';
import { Mended } from './mended.js';
import './verdict.css';

/**
 * The violation that the user asked about, with its evidence. On a rerun without the bug, shows that result instead.
 */
export function Verdict() {
  const words = useMessages();
  const { raftarium } = useApp();
  const branch = useSlice((state) => state.branch.id);
  const watched = useWatched();
  const violations = useSlice((state) => state.branch.tip.safety.violations);
  const chief = useChief(violations);
  const asked = useExplained()?.effect;
  const violation = violations.findLast(({ event }) => event === asked) ?? chief;
  if (violation === undefined) {
    const repeated = watched ? null : repeatedBy(raftarium.run(), branch);
    return repeated === null ? null : <Mended key={branch} repeated={repeated} />;
  }
  const name = words.safety.violatedAt(words.safety.properties[violation.property]);
  return (
    <section className="verdict" aria-label={name}>
      <p className="violated">
        {name} <span>{words.safety.at(formatMs(violation.at))}</span>
      </p>
      <h2>{tellViolation(words.facts, violation).title}</h2>
      <EvidencePanel key={`${branch} ${violation.event}`} violation={violation} />
    </section>
  );
}
