import type { ReactNode } from 'react';
import { findingRule, findingSentence } from '../../../i18n/catalogs/judge.js';
import { useSlice } from '../../ui/app-context.js';
import { Said, sentencesOf } from '../../diagrams/headline/headline-text.js';
import { Why } from '../../diagrams/headline/why.js';
import { usePlaces, useRecorded } from './use-recorded.js';

/** Shown at a wrong step: the node, its action, the deciding values and the rule. */
export function WrongStep({ otherwise }: { readonly otherwise: ReactNode }) {
  const run = useRecorded();
  const event = useSlice(({ branch, moment, playing }) =>
    branch.id === 0 && !playing ? moment.world.events : null,
  );
  const language = useSlice(({ preferences }) => preferences.language);
  const placed = usePlaces(run);
  const finding = run === null || event === null ? null : run.findingAt(event);
  if (finding === null) return otherwise;
  const [title = '', ...why] = sentencesOf(
    findingSentence(finding, language, ({ place }) => placed(place)),
  );
  return (
    <Said title={title.trimEnd()} why={why.join('')} cite={findingRule(finding, language)}>
      <Why />
    </Said>
  );
}
