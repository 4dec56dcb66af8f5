import { lazyComponent } from '../../../ui/lazy-component.js';

export const loadCauses = () => import('./index.js');

export const CausesPanel = lazyComponent(async () => (await loadCauses()).CausesPanel);
export const LogCauseHighlights = lazyComponent(
  async () => (await loadCauses()).LogCauseHighlights,
  null,
);
export const ClickedEntryHeadline = lazyComponent(
  async () => (await loadCauses()).ClickedEntryHeadline,
);
export const SpaceTimeCauseHighlights = lazyComponent(
  async () => (await loadCauses()).SpaceTimeCauseHighlights,
  null,
);
export const SpaceTimeCauseNumbers = lazyComponent(
  async () => (await loadCauses()).SpaceTimeCauseNumbers,
  null,
);
export const StageCauseHighlights = lazyComponent(
  async () => (await loadCauses()).StageCauseHighlights,
  null,
);
export const StageCauseNumbers = lazyComponent(
  async () => (await loadCauses()).StageCauseNumbers,
  null,
);
