import { use } from 'react';
import type { ClassItem } from '../../../../formats/class-document.js';
import { capabilityWords } from '../../../../i18n/catalogs/capabilities.js';
import { scenarioTitle } from '../../../../i18n/catalogs/scenarios.js';
import { LESSON_NAMES } from '../../../../teaching/scenarios/lesson-names.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';
import { capitalizeName } from '../../../ui/formatting.js';
import { loadBuiltInLessons } from '../../course/progress/syllabus.js';
import { useLocalizer } from '../../../ui/use-lesson-words.js';
import { useScenarioWords } from '../../course/scenarios/words.js';

/** Returns a function that gives an item's title in the current language. Suspends until the lessons are loaded. */
export function useClassTitleLookup(): (item: ClassItem) => string {
  const words = useScenarioWords();
  const capabilities = useLocalizedCatalog(capabilityWords);
  const localize = useLocalizer();
  const lessons = use(loadBuiltInLessons());
  return (item) => {
    if ('run' in item || 'logs' in item) return item.title;
    if (item.title !== undefined) return item.title;
    if ('comparison' in item) return capitalizeName(capabilities.names[item.comparison]);
    return 'lesson' in item
      ? localize(lessons[LESSON_NAMES.indexOf(item.lesson)]?.title ?? '')
      : scenarioTitle(item.scenario, words);
  };
}
