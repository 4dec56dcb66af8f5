import { questionWords } from '../../../../i18n/catalogs/questions.js';
import type { QuestionName } from '../../../../teaching/scenarios/learner-questions.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';

export function QuestionTitle({ name }: { readonly name: QuestionName }) {
  return <>{useLocalizedCatalog(questionWords).questions[name].question}</>;
}
