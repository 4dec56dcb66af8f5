import { loadAllLanguages } from '../../../../i18n/languages.js';
import { lazyComponent } from '../../../ui/lazy-component.js';

export const BreakItSheet = lazyComponent(async () => {
  const [sheet] = await Promise.all([import('./break-it-sheet.js'), loadAllLanguages()]);
  return sheet.BreakItSheet;
});
