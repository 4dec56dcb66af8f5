import type { WhichRaftWords } from '../../../i18n/en/which-raft.js';
import { shortCommand } from '../../../i18n/short.js';
import { textWidth } from '../../ui/text-width.js';
import { Board } from '../../diagrams/space-time/boxes.js';
import { LETTER, type ChartLayout } from './chart-layout.js';
import type { Call } from './story.js';

const [BESIDE, BELOW] = [0, 1];

const lengthOf = ({ from, to }: Call) => to - from;

/** The line and the label of each call. Lengths are in px, and the `y` of a label is its row. */
export function callsIn(calls: readonly Call[], layout: ChartLayout, words: WhichRaftWords) {
  const { x, em, window } = layout;
  const level: Call[] = [];
  for (const call of calls.toSorted((a, b) => lengthOf(a) - lengthOf(b))) {
    if (!level.some(({ from, to }) => from < call.to && call.from < to)) level.push(call);
  }
  const drawn = calls
    .toSorted(
      (a, b) =>
        Number(b.isStale ?? false) - Number(a.isStale ?? false) || lengthOf(b) - lengthOf(a),
    )
    .map((call) => ({
      left: x(call.from),
      right: x(call.to),
      // A call that overlaps a shorter one gets a line of its own.
      isRaised: !level.includes(call),
      ...outcomeOf(call, words),
    }));

  /** Labels without room are left out: those of the shortest calls first, and those of stale reads last. */
  function labelsOf(form: 'long' | 'timed' | 'short') {
    const board = new Board({ ...layout, x: 0, y: 0 });
    board.put({ x: 0, y: BESIDE, width: x(window[0]), height: 1 });
    for (const { left, right } of drawn) {
      board.put({ x: left - 1, y: BESIDE, width: right - left + 2, height: 1 });
    }
    return drawn.map(({ left, right, state, [form]: text }) => {
      const width = (textWidth(text) * LETTER + 0.7) * em;
      const at = (y: number) => (start: number) => ({ x: start, y, width, height: 1, text });
      // Calls that still wait all end at the same place.
      const [end, edge] =
        state === 'waits' ? [left, left - em / 2] : [right, right + em / 2 - width];
      const below = [end - width / 2, edge, (left + right - width) / 2];
      return board.take([
        ...below.map(at(BELOW)),
        ...[right + 2, left - 2 - width].map(at(BESIDE)),
      ]);
    });
  }

  const labels =
    [labelsOf('long'), labelsOf('timed')].find((all) => all.every((label) => label?.y === BELOW)) ??
    labelsOf('short');
  return drawn.map((call, i) => ({ ...call, label: labels[i] ?? null }));
}

/** A call's state, and its label in a long, a medium and a short form. */
function outcomeOf({ command, from, to, answer, isStale }: Call, words: WhichRaftWords) {
  const asked = shortCommand(command);
  if (answer === null || !('result' in answer)) {
    const state = answer === null ? 'waits' : 'failed';
    return { state, long: words[state](asked), timed: words[state](asked), short: asked };
  }
  const result = command.startsWith('SET') || answer.result === null ? '' : ` → ${answer.result}`;
  const short = result.trim() || asked;
  const told = (what: string) => (isStale ? words.stale(what) : words.answered(what, to - from));
  return {
    state: isStale ? 'stale' : 'answered',
    long: told(asked + result),
    timed: told(short),
    short: isStale ? told(short) : short,
  };
}
