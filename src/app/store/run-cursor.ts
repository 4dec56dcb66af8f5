import type { StoreApi } from 'zustand/vanilla';
import type { Branch, Chronicle } from '../../core/history/run-source.js';
import type { Moment } from '../../core/history/moment.js';
import type { Run } from '../../core/history/run.js';
import { follow, seenAt } from './follow-selection.js';
import type { Course, Playhead } from './playback.js';
import type { State } from './state.js';

/**
 * The open run and the position in it. Every move of the playhead goes through this class, which publishes it to the
 * store.
 */
export class Here {
  readonly store: StoreApi<State>;
  /** The page's own run with all its branches. */
  run: Run;
  /** The visible run, or the real processes shown instead of it. */
  shown: Chronicle;
  branch: Branch;
  playhead: Playhead;
  readonly course: Course = {
    nextAt: (moment) => this.shown.nextAt(this.branch.id, moment),
    next: (moment) => this.shown.next(this.branch.id, moment),
  };
  #passed: Moment[] = [];
  /** The playhead of the visible frame while it waits for the panels; null if it does not. */
  #held: Playhead | null = null;

  constructor(store: StoreApi<State>, run: Run) {
    const { moment, branch } = store.getState();
    this.store = store;
    this.run = run;
    this.shown = run;
    this.branch = branch;
    this.playhead = { moment, time: moment.world.time };
  }

  /**
   * The playhead for drawing a frame. Its moment looks like the one that the panels show, so it waits for them while
   * they are redrawn less often than the run changes.
   */
  get visible(): Playhead {
    return this.#held ?? this.playhead;
  }

  /** Keeps drawing this playhead until the panels catch up; null releases it. */
  hold(visible: Playhead | null): void {
    this.#held = visible;
  }

  /** The current branch, including events that are not published yet. */
  get whole(): Branch {
    return this.shown.branch(this.branch.id);
  }

  /** The latest possible time of the playhead: the present for real processes, or the end of a recorded run. */
  get edge(): number {
    return this.store.getState().watched?.edge() ?? this.run.endOf(this.branch.id);
  }

  /** The moment that follows, without moving there. */
  peek(moment: Moment): Moment {
    return this.shown === this.run
      ? this.run.peek(this.branch.id, moment)
      : this.course.next(moment);
  }

  /** Queues an event for the next `publish`. Returns false if it violates a safety property. */
  absorb(moment: Moment, before: Moment): boolean {
    this.#passed.push(moment);
    return moment.safety.violations.length <= before.safety.violations.length;
  }

  /** Shows the moment of the playhead in the panels. */
  publish(): void {
    this.#held = null;
    const { selection, asked, explained, moment, branch } = this.store.getState();
    if (moment === this.playhead.moment && branch.id === this.branch.id) return;
    this.branch = this.whole;
    const followed = this.#passed.reduce(follow, { selection, asked, explained });
    this.#passed = [];
    this.store.setState({ ...followed, moment: this.playhead.moment, branch: this.branch });
  }

  publishTree(): void {
    this.branch = this.whole;
    this.store.setState({ branch: this.branch, branches: this.shown.branches });
  }

  /** Moves the playhead and pauses. The selection is updated for that moment. */
  moveTo(there: Playhead): void {
    this.playhead = there;
    this.#passed = [];
    const { selection } = this.store.getState();
    this.store.setState({
      playing: false,
      greets: false,
      follows: false,
      stoppedUnseen: false,
      asked: null,
      selection: selection?.kind === 'message' ? seenAt(there.moment, selection) : selection,
    });
    this.publish();
  }

  /** Pauses right after an event of this branch. Throws a RangeError if it does not exist. */
  goTo(events: number): void {
    const moment = this.shown.at(this.branch.id, events);
    this.moveTo({ moment, time: moment.world.time });
  }

  pause(): void {
    this.store.setState({ playing: false, follows: false, stoppedUnseen: false });
    this.publish();
  }

  take(other: Chronicle, on: number, there: Playhead, subject: State['subject']): void {
    this.shown = other;
    this.branch = other.branch(on);
    this.playhead = there;
    this.#passed = [];
    this.#held = null;
    const { tool } = this.store.getState();
    this.store.setState({
      moment: there.moment,
      subject,
      greets: false,
      selection: null,
      explained: null,
      lens: null,
      // Predicting continues in the next simulated run, unless it belongs to a lesson.
      tool: other === this.run && tool?.name === 'predict' && !tool.over ? tool : null,
      asked: null,
      window: null,
      opening: null,
      notes: null,
      remark: null,
      left: null,
    });
    this.publishTree();
  }
}
