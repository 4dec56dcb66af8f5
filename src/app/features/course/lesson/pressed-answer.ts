/*
 * Finds the answer that a press in the picture stands for. Only the first answer is scored, so a press must be
 * unambiguous: "S2" and "S2, because it was first" stand for S2, but "S2 can’t know" does not.
 */
import type { World } from '../../../../core/simulation/world.js';
import type { LessonAnswer, LogFigureRow } from '../../../../teaching/scenarios/lesson-steps.js';
import type { LocalizedText } from '../../../../teaching/scenarios/localized-text.js';

/** A pressed server, or one of its entries. */
export interface PressedObject {
  readonly server: string;
  readonly index?: number;
  readonly command?: string | undefined;
}

type PressTest = (pressed: PressedObject) => boolean;

const SERVER_LIST = /^(?:only|只有)?s\d(?:(?:,|、|,?and|,?or|和|或)s\d)*(?=[,，:：]|$)(?!,s\d)/;
const SERVER_RANGE = /^(s\d)(?:to|–|到|至)(s\d)(?=[,，:：]|$)/;
const ENTRY_INDEX = /^(?:entry|条目)(\d+)(?=[,，:：]|$)/;
const WRITE = /^(\w+=\w+)$/;

const compact = (text: string): string => text.toLowerCase().replaceAll(/\s|[.。]$/g, '');

/** Returns a test for the objects that a text names, or null if the text is anything else. */
function pressTestOf(wording: string): PressTest | null {
  const text = compact(wording);
  const [list] = SERVER_LIST.exec(text) ?? [];
  if (list) return ({ server }) => list.match(/s\d/g)?.includes(compact(server)) === true;
  const [, first, last] = SERVER_RANGE.exec(text) ?? [];
  if (first && last) return ({ server }) => first <= compact(server) && compact(server) <= last;
  const [, named] = ENTRY_INDEX.exec(text) ?? [];
  if (named) return ({ index }) => index === Number(named);
  return WRITE.test(text) ? ({ command = '' }) => compact(command) === `set${text}` : null;
}

const pressTestsOf = (text: LocalizedText): readonly PressTest[] =>
  (typeof text === 'string' ? [text] : Object.values(text)).flatMap(
    (wording) => pressTestOf(wording) ?? [],
  );

/** Lists the servers and entries of a step's picture, which is its figure if it has one. */
export function listPressableObjects(
  figure: readonly LogFigureRow[] | undefined,
  { servers }: World,
  showsLogs: boolean,
): readonly PressedObject[] {
  if (figure !== undefined)
    return figure.flatMap(({ name: server, log }) => [
      { server },
      ...log.map((_, i) => ({ server, index: i + 1 })),
    ]);
  return servers.flatMap(({ id: server, node: { log } }) => [
    { server },
    ...(showsLogs ? log.slice(log.start + 1) : []).map(({ command }, i) => ({
      server,
      index: log.start + 1 + i,
      command,
    })),
  ]);
}

/**
 * Returns the position of the only answer that names the object, or null. At least two answers must name objects, and
 * one of the `pressable` objects must choose a right answer.
 */
export function findPressedAnswer(
  answers: readonly LessonAnswer[],
  pressed: PressedObject,
  pressable: readonly PressedObject[],
): number | null {
  const tests = answers.map(({ say }) => pressTestsOf(say)[0]);
  if (tests.filter((test) => test !== undefined).length < 2) return null;
  function answerFor(object: PressedObject): number | null {
    const [match = null, ...others] = tests.flatMap((test, i) => (test?.(object) ? i : []));
    return others.length === 0 ? match : null;
  }
  const canBeRight = pressable.some((object) => answers[answerFor(object) ?? -1]?.right);
  return canBeRight ? answerFor(pressed) : null;
}
