import type { CapabilityWords } from '../../../../i18n/en/capabilities.js';
import type { ClusterSetupWords } from '../../../../i18n/en/cluster-setup.js';
import { raftVariantOf, withCapabilityToggled } from '../capabilities/raft-variants.js';
import { toleratedFailures, initialVotersOfDraft, type SetupDraft } from './setup-draft.js';

/** The headline of Setup: the cluster that the draft would start, and the failures that it survives. */
export function describeSetupDraft(
  draft: SetupDraft,
  { headline }: ClusterSetupWords,
  { names }: CapabilityWords,
): string {
  const { nodes, capabilities } = draft;
  const variant = raftVariantOf(draft);
  if (variant === 'minimal') return headline.minimal(nodes);
  const only = capabilities.find(
    (name) =>
      capabilities.length === 1 || withCapabilityToggled([], name).join() === capabilities.join(),
  );
  const additions = only === undefined ? headline.capabilities(capabilities.length) : names[only];
  const kind = variant === 'own' ? headline.with(additions) : headline[variant];
  const voters = initialVotersOfDraft(draft).length;
  const failures = toleratedFailures(draft);
  return headline.cluster(
    nodes,
    kind,
    voters === nodes ? headline.mayFail(failures, nodes) : headline.votersMayFail(failures, voters),
  );
}
