import type { ReactElement } from 'react';
import { formatFindingRule, formatFinding } from '../../../../i18n/catalogs/trace-findings.js';
import { useAppState } from '../../../ui/app-context.js';
import { HeadlineText, splitSentences } from '../../../diagrams/headline/headline-text.js';
import { WhyButton } from '../../../diagrams/headline/why-button.js';
import { useTraceLocationFormatter, useRecordedRun } from './use-recorded-run.js';

/** Shown at a wrong step: the node, its action, the deciding values and the rule. */
export function WrongStepHeadline({ otherwise }: { readonly otherwise: ReactElement }) {
  const run = useRecordedRun();
  const event = useAppState(({ branch, moment, playing }) =>
    branch.id === 0 && !playing ? moment.world.events : null,
  );
  const language = useAppState(({ preferences }) => preferences.language);
  const formatLocation = useTraceLocationFormatter(run);
  const finding = run === null || event === null ? null : run.findingAt(event);
  if (finding === null) return otherwise;
  const [title = '', ...why] = splitSentences(
    formatFinding(finding, language, ({ place }) => formatLocation(place)),
  );
  return (
    <HeadlineText
      title={title.trimEnd()}
      why={why.join('')}
      cite={formatFindingRule(finding, language)}
    >
      <WhyButton />
    </HeadlineText>
  );
}
