import type { CapabilityWords } from '../../../../i18n/en/capabilities.js';
import { shortCommand } from '../../../../i18n/short-command-formats.js';
import { statusOfAnswer } from '../../../../core/history/record/client-calls.js';
import { SMALL_TEXT_EM, textWidth } from '../../../ui/text-width.js';
import { CollisionMap } from '../../../diagrams/space-time/collision-map.js';
import type { ComparisonChartLayout } from './comparison-chart-layout.js';
import type { ChartClientRequest } from './comparison-chart-data.js';
import { thinOut } from './thin-out.js';

const [CALL_ROW, ROW_BELOW] = [0, 1];

const durationOf = ({ from, to }: ChartClientRequest) => to - from;

/** The line and the label of each call. Lengths are in px, and the `y` of a label is its row. */
export function layOutClientRequests(
  all: readonly ChartClientRequest[],
  layout: ComparisonChartLayout,
  words: CapabilityWords,
) {
  const { x, em, window } = layout;
  const calls = thinOut(all, (call) => [x(call.from), stateOf(call)]);
  const onBaseline: ChartClientRequest[] = [];
  for (const call of calls.toSorted((a, b) => durationOf(a) - durationOf(b))) {
    if (!onBaseline.some(({ from, to }) => from < call.to && call.from < to)) onBaseline.push(call);
  }
  const lines = calls
    .toSorted(
      (a, b) =>
        Number(b.isStale ?? false) - Number(a.isStale ?? false) || durationOf(b) - durationOf(a),
    )
    .map((call) => ({
      left: x(call.from),
      right: x(call.to),
      // A call that overlaps a shorter one gets a line of its own.
      isRaised: !onBaseline.includes(call),
      ...describeCall(call, words),
    }));

  /**
   * Places the labels of the client calls, using the given text length. If there is too little room, the shortest calls
   * lose their labels first, and stale reads lose theirs last.
   */
  function placeLabels(form: 'long' | 'timed' | 'short') {
    const collisions = new CollisionMap({ ...layout, x: 0, y: 0 });
    collisions.addBox({ x: 0, y: CALL_ROW, width: x(window[0]), height: 1 });
    for (const { left, right } of lines) {
      collisions.addBox({ x: left - 1, y: CALL_ROW, width: right - left + 2, height: 1 });
    }
    return lines.map(({ left, right, state, [form]: text }) => {
      const width = (textWidth(text, SMALL_TEXT_EM, 'bold') + 0.7) * em;
      const boxInRow = (y: number) => (start: number) => ({ x: start, y, width, height: 1, text });
      // Unanswered calls all end at the same position, so they are labelled at their start.
      const [end, edge] =
        state === 'waits' ? [left, left - em / 2] : [right, right + em / 2 - width];
      const below = [end - width / 2, edge, (left + right - width) / 2];
      return collisions.claimFirstFree([
        ...below.map(boxInRow(ROW_BELOW)),
        ...[right + 2, left - 2 - width].map(boxInRow(CALL_ROW)),
      ]);
    });
  }

  const labels =
    [placeLabels('long'), placeLabels('timed')].find((all) =>
      all.every((label) => label?.y === ROW_BELOW),
    ) ?? placeLabels('short');
  return lines.map((call, i) => ({ ...call, label: labels[i] ?? null }));
}

function stateOf({ answer, isStale }: ChartClientRequest) {
  if (answer === null) return 'waits';
  if ('result' in answer) return isStale ? 'stale' : 'answered';
  return statusOfAnswer(answer) === 'refused' ? 'refused' : 'unanswered';
}

/** A call's state, and its label in a long, a medium and a short form. */
function describeCall(call: ChartClientRequest, words: CapabilityWords) {
  const { command, from, to, answer, isStale, isByHand } = call;
  const [commandText, state] = [shortCommand(command), stateOf(call)];
  if (answer === null || !('result' in answer)) {
    const long = words[state as 'waits' | 'refused' | 'unanswered'](commandText);
    return { state, long, timed: long, short: commandText };
  }
  const result = command.startsWith('SET') || answer.result === null ? '' : ` → ${answer.result}`;
  const short = result.trim() || commandText;
  const withDuration = (text: string): string =>
    isByHand ? text : words.answered(text, to - from);
  const withOutcome = isStale ? words.stale : withDuration;
  return {
    state,
    long: withOutcome(commandText + result),
    timed: withOutcome(short),
    short: isStale ? withOutcome(short) : short,
  };
}
