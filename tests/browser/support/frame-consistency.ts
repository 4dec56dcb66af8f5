import { logRowLabel } from '../../../src/app/diagrams/log/log-row-label.js';
import type { Moment } from '../../../src/core/history/moment.js';
import type { Run } from '../../../src/core/history/run.js';
import { en } from '../../../src/i18n/en/words.js';
import { isServerRunning, type RaftServer } from '../../../src/core/server/raft-server.js';
import {
  differOnlyInAnimatedParts,
  REDRAW_INTERVAL_MS,
} from '../../../src/app/store/playback/redraw-throttle.js';
import { animationTimeScaleAt, gapSpeedFor } from '../../../src/app/store/state/playback-speeds.js';
import { formatMs, nodeAriaLabel } from '../../../src/app/ui/formatting.js';
import { reportEpisode } from '../../../src/teaching/episodes/episode.js';
import { choosePlayingSubject } from '../../../src/teaching/headline/playing-subject.js';
import {
  formatSubject,
  headlineForMoment,
} from '../../../src/app/diagrams/headline/headline-content.js';
import {
  remainingTimerMs,
  displayedTimerOf,
} from '../../../src/app/diagrams/stage/timer-display.js';

/** The text of one frame: what each part of the page says. */
export interface FrameText {
  readonly clock: string;
  readonly headline: string;
  readonly nodes: readonly string[];
  /** For each node: the kind of its countdown with the remaining ms, or `none`. */
  readonly countdowns: readonly string[];
  readonly logs: readonly string[];
  /** For each node: what its log says about commits, which is nothing if it is down. */
  readonly commits: readonly string[];
  /** The time of the newest line in the list of events. */
  readonly newest: string;
}

declare global {
  interface Window {
    drawnFrames: FrameText[];
  }
}

/** Runs in the page: adds every frame to `window.drawnFrames` after the page has drawn it. */
export function recordFrames(): void {
  // The page can only call functions that are defined here.
  /* oxlint-disable unicorn/consistent-function-scoping */
  const all = (selector: string) => [...document.querySelectorAll(selector)];
  const textOf = (selector: string) => document.querySelector(selector)?.textContent ?? '';
  const namesOf = (selector: string) => all(selector).map((one) => one.ariaLabel ?? '');
  const transformOf = (one: Element) => one.getAttribute('transform');
  /* oxlint-enable unicorn/consistent-function-scoping */
  const recordFrame = () => {
    const countdowns = new Map(all('.countdown').map((one) => [transformOf(one), one]));
    window.drawnFrames.push({
      clock: textOf('[role="timer"] b'),
      headline: textOf('h1'),
      nodes: namesOf('.stage [data-node]'),
      countdowns: all('.stage [data-node] > g').map((disc) => {
        const one = countdowns.get(transformOf(disc));
        if (one === undefined) return 'none';
        const kind = one.querySelector('.arc') === null ? 'beads' : 'arc';
        return `${kind} ${one.querySelector('.ms')?.textContent ?? ''}`.trim();
      }),
      logs: namesOf('.log-row'),
      commits: all('.log-row').map((row) => row.querySelector('.log-commit')?.textContent ?? ''),
      // A row does not repeat the time of the row above.
      newest: all('.story-row:not(.is-coming) time').at(-1)?.textContent.replace(' ms', '') ?? '',
    });
    // The page has asked for the next frame already, so it draws first.
    requestAnimationFrame(recordFrame);
  };
  window.drawnFrames = [];
  requestAnimationFrame(recordFrame);
}

/**
 * Finds the parts of a frame that do not belong to the moment at its clock. Timers run and heartbeats arrive while
 * everything else stays the same, so the headline and the countdowns may be up to a redraw older or newer.
 */
export function findFrameMismatches(
  run: Run,
  branch: number,
  frame: FrameText,
  speed: number,
): readonly string[] {
  const time = Number(frame.clock.replaceAll(',', ''));
  let moment = run.atTime(branch, time);
  while (run.nextAt(branch, moment) <= time) moment = run.next(branch, moment);
  let mismatches = mismatchesAt(moment, run, branch, frame, speed);
  // A frame that takes too long can end between two events of the same time.
  while (mismatches.length > 0 && moment.world.time === time && moment.world.events > 0) {
    moment = run.at(branch, moment.world.events - 1);
    const others = mismatchesAt(moment, run, branch, frame, speed);
    if (others.length < mismatches.length) mismatches = others;
  }
  return mismatches;
}

function mismatchesAt(
  moment: Moment,
  run: Run,
  branch: number,
  frame: FrameText,
  speed: number,
): readonly string[] {
  const time = Number(frame.clock.replaceAll(',', ''));
  const margin = (REDRAW_INTERVAL_MS + FRAME_MS) * gapSpeedFor(speed);
  const later = [moment, ...similarMomentsAfter(run, branch, moment, time + margin)];
  const around = [...similarMomentsBefore(run, branch, moment, time - margin), ...later];
  const mismatches: string[] = [];
  const check = (part: string, shown = '', expected: readonly string[]) => {
    if (!expected.includes(shown))
      mismatches.push(
        `at ${frame.clock} ms: ${part} “${shown}” instead of “${expected.join('” or “')}”`,
      );
  };
  for (const [i, server] of moment.world.servers.entries()) {
    const { node } = server;
    check('disc', frame.nodes[i], [nodeAriaLabel(server, en)]);
    check('log', frame.logs[i], [logRowLabel(server, false, en)]);
    const commit = isServerRunning(server) ? en.log.committedUpTo(node.commitIndex) : '';
    check('commit', frame.commits[i], [commit]);
    const possible = later.flatMap((one, at) => {
      const until = Math.min(time + margin, later[at + 1]?.world.time ?? Infinity);
      return possibleCountdowns(one, i, Math.max(time, one.world.time), until);
    });
    check('countdown', frame.countdowns[i], possible);
  }
  const newestLine = moment.feed.last();
  check('newest event', frame.newest, [newestLine === undefined ? '' : formatMs(newestLine.at)]);
  // The first frames can still be paused.
  const titles = around.flatMap((one) => {
    const report = reportEpisode(one);
    const subject = choosePlayingSubject(report, animationTimeScaleAt(speed) === 0);
    return [
      formatSubject({ subject, moment: report.moment }, en).title,
      headlineForMoment(one, en).title,
    ];
  });
  check('headline', frame.headline, titles);
  return mismatches;
}

/** Real time. */
const FRAME_MS = 17;

/** The texts that a node's countdown can show between two times. */
function possibleCountdowns({ world }: Moment, i: number, from: number, to: number): string[] {
  const { node, status } = world.servers[i] as RaftServer;
  const timer = status === 'up' ? displayedTimerOf(node) : null;
  if (timer === null) return ['none'];
  const [maxMs, minMs] = [remainingTimerMs(timer, from), remainingTimerMs(timer, to)];
  const kind = node.leadership === null ? 'arc' : 'beads';
  const withNumbers = Array.from(
    { length: maxMs - minMs + 1 },
    (_, less) => `${kind} ${formatMs(maxMs - less)}`,
  );
  // Among more than three servers, only those in focus have a number beside their ring.
  return world.servers.length > 3 ? [...withNumbers, kind] : withNumbers;
}

/** The moments after one, up to a time, that differ from it only in motion. */
function similarMomentsAfter(run: Run, branch: number, from: Moment, time: number): Moment[] {
  const moments: Moment[] = [];
  for (let one = from; run.nextAt(branch, one) <= time; moments.push(one)) {
    one = run.next(branch, one);
    if (!differOnlyInAnimatedParts(from, one)) break;
  }
  return moments;
}

/** The moments before one, back to a time, that differ from it only in motion. */
function similarMomentsBefore(run: Run, branch: number, from: Moment, time: number): Moment[] {
  const moments: Moment[] = [];
  for (let one = from; one.world.events > 0 && one.world.time >= time; moments.push(one)) {
    one = run.at(branch, one.world.events - 1);
    if (!differOnlyInAnimatedParts(from, one)) break;
  }
  return moments;
}
