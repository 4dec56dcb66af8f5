import { lazyComponent } from '../../../ui/lazy-component.js';

const loadForms = () => import('./submit-result.js');

export const SubmitChallengeForm = lazyComponent(
  async () => (await loadForms()).SubmitChallengeForm,
);
export const SubmitResultForm = lazyComponent(async () => (await loadForms()).SubmitResultForm);
