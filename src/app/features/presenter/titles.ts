import { use } from 'react';
import { titleOf } from '../../../i18n/catalogs/scenarios.js';
import { lessonNames } from '../../../teaching/scenarios/lessons.js';
import { courseOf } from '../lesson/syllabus.js';
import { useWording } from '../lesson/words.js';
import { useScenarioWords } from '../scenarios/words.js';
import type { Item } from './order.js';

/** Returns a function that gives an item's title in the current language. Suspends until the lessons are loaded. */
export function useTitles(): (item: Item) => string {
  const words = useScenarioWords();
  const say = useWording();
  const course = use(courseOf());
  return (item) =>
    'lesson' in item
      ? say(course[lessonNames.indexOf(item.lesson)]?.title ?? '')
      : titleOf(item.scenario, words);
}
