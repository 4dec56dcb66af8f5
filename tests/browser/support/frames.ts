import type { Moment } from '../../../src/core/history/moment.js';
import { headlineOf } from '../../../src/core/history/fact-priority.js';
import type { Run } from '../../../src/core/history/run.js';
import { en } from '../../../src/i18n/en/messages.js';
import { tell } from '../../../src/i18n/facts.js';
import { standingOf, type Server } from '../../../src/core/server/server.js';
import type { Fact } from '../../../src/core/simulation/facts.js';
import { differOnlyInMotion, REDRAW_EVERY } from '../../../src/app/store/redraws.js';
import { quietSpeed } from '../../../src/app/store/speeds.js';
import { formatMs, nodeLabel } from '../../../src/app/ui/terms.js';
import { sayingOf } from '../../../src/app/diagrams/headline/paused-headline.js';
import { msLeft, shownTimer } from '../../../src/app/diagrams/stage/timers.js';

/** The text of one frame: what each part of the page says. */
export interface Frame {
  readonly clock: string;
  readonly headline: string;
  readonly nodes: readonly string[];
  /** For each node: the kind of its countdown with the remaining ms, or `none`. */
  readonly countdowns: readonly string[];
  readonly logs: readonly string[];
  /** The time of the newest line in the list of events. */
  readonly newest: string;
}

declare global {
  interface Window {
    drawnFrames: Frame[];
  }
}

/** Runs in the page: adds every frame to `window.drawnFrames` after the page has drawn it. */
export function noteFrames(): void {
  // The page can only call functions that are defined here.
  /* oxlint-disable unicorn/consistent-function-scoping */
  const all = (selector: string) => [...document.querySelectorAll(selector)];
  const textOf = (selector: string) => document.querySelector(selector)?.textContent ?? '';
  const namesOf = (selector: string) => all(selector).map((one) => one.ariaLabel ?? '');
  const placeOf = (one: Element) => one.getAttribute('transform');
  /* oxlint-enable unicorn/consistent-function-scoping */
  const note = () => {
    const countdowns = new Map(all('.countdown').map((one) => [placeOf(one), one]));
    window.drawnFrames.push({
      clock: textOf('[role="timer"] b'),
      headline: textOf('h1'),
      nodes: namesOf('.stage [data-node]'),
      countdowns: all('.stage [data-node] > g').map((disc) => {
        const one = countdowns.get(placeOf(disc));
        if (one === undefined) return 'none';
        const kind = one.querySelector('.arc') === null ? 'beads' : 'arc';
        return `${kind} ${one.querySelector('.ms')?.textContent}`;
      }),
      logs: namesOf('.log-row'),
      newest: textOf('.feed-lines time'),
    });
    // The page has asked for the next frame already, so it draws first.
    requestAnimationFrame(note);
  };
  window.drawnFrames = [];
  requestAnimationFrame(note);
}

/**
 * Finds the parts of a frame that do not belong to the moment at its clock. Timers run and heartbeats arrive while
 * everything else stays the same, so the headline and the countdowns may be up to a redraw older or newer.
 */
export function strayParts(
  run: Run,
  branch: number,
  frame: Frame,
  speed: number,
): readonly string[] {
  const time = Number(frame.clock.replaceAll(',', ''));
  let moment = run.atTime(branch, time);
  while (run.nextAt(branch, moment) <= time) moment = run.next(branch, moment);
  let strays = straysFrom(moment, run, branch, frame, speed);
  // A frame that takes too long can end between two events of the same time.
  while (strays.length > 0 && moment.world.time === time && moment.world.events > 0) {
    moment = run.at(branch, moment.world.events - 1);
    const others = straysFrom(moment, run, branch, frame, speed);
    if (others.length < strays.length) strays = others;
  }
  return strays;
}

function straysFrom(
  moment: Moment,
  run: Run,
  branch: number,
  frame: Frame,
  speed: number,
): readonly string[] {
  const time = Number(frame.clock.replaceAll(',', ''));
  const margin = (REDRAW_EVERY + FRAME) * quietSpeed(speed);
  const later = [moment, ...laterThan(run, branch, moment, time + margin)];
  const around = [...earlierThan(run, branch, moment, time - margin), ...later];
  const strays: string[] = [];
  const check = (part: string, said = '', expected: readonly string[]) => {
    if (!expected.includes(said))
      strays.push(
        `at ${frame.clock} ms: ${part} “${said}” instead of “${expected.join('” or “')}”`,
      );
  };
  for (const [i, server] of moment.world.servers.entries()) {
    const { id, node } = server;
    const role = en.roles[standingOf(server)];
    check('disc', frame.nodes[i], [nodeLabel(server, en)]);
    check('log', frame.logs[i], [en.log.row(id, role, node.log.length, node.commitIndex)]);
    const possible = later.flatMap((one, at) => {
      const until = Math.min(time + margin, later[at + 1]?.world.time ?? Infinity);
      return countdownsIn(one, i, Math.max(time, one.world.time), until);
    });
    check('countdown', frame.countdowns[i], possible);
  }
  const news = moment.feed.last();
  check('newest event', frame.newest, [news === undefined ? '' : formatMs(news.at)]);
  const expected = around.map((one) => sayingOf(one, en).title);
  if (!wasTold(frame.headline, run, branch, moment)) check('headline', frame.headline, expected);
  return strays;
}

/** A headline stays until it can be read. After this much simulated time, it has been replaced at any speed. */
const OLDEST = 3000;

/** True if a headline is about a recent event, or about the situation after one. */
function wasTold(headline: string, run: Run, branch: number, moment: Moment): boolean {
  const { feed, world } = moment;
  const recent = new Map<number, Fact[]>();
  for (let i = feed.length; i > 0 && feed.at(i).at >= world.time - OLDEST; i--) {
    const { event, fact } = feed.at(i);
    recent.set(event, [fact, ...(recent.get(event) ?? [])]);
  }
  return (
    [...recent.values()].some((facts) => tell(en.facts, headlineOf(facts)!).title === headline) ||
    [...recent.keys()].some((event) => situationAfter(run, branch, event) === headline)
  );
}

const situations = new Map<number, string>();

/** Cached, because going to a moment replays the events before it. */
function situationAfter(run: Run, branch: number, event: number): string {
  const title = situations.get(event) ?? sayingOf(run.at(branch, event), en, []).title;
  situations.set(event, title);
  return title;
}

/** Real time. */
const FRAME = 17;

/** The texts that a node's countdown can show between two times. */
function countdownsIn({ world }: Moment, i: number, from: number, to: number): string[] {
  const { node, status } = world.servers[i] as Server;
  const timer = status === 'up' ? shownTimer(node) : null;
  if (timer === null) return ['none'];
  const [most, least] = [msLeft(timer, from), msLeft(timer, to)];
  const kind = node.leadership === null ? 'arc' : 'beads';
  return Array.from({ length: most - least + 1 }, (_, less) => `${kind} ${most - less}`);
}

/** The moments after one, up to a time, that differ from it only in motion. */
function laterThan(run: Run, branch: number, from: Moment, time: number): Moment[] {
  const moments: Moment[] = [];
  for (let one = from; run.nextAt(branch, one) <= time; moments.push(one)) {
    one = run.next(branch, one);
    if (!differOnlyInMotion(from, one)) break;
  }
  return moments;
}

/** The moments before one, back to a time, that differ from it only in motion. */
function earlierThan(run: Run, branch: number, from: Moment, time: number): Moment[] {
  const moments: Moment[] = [];
  for (let one = from; one.world.events > 0 && one.world.time >= time; moments.push(one)) {
    one = run.at(branch, one.world.events - 1);
    if (!differOnlyInMotion(from, one)) break;
  }
  return moments;
}
