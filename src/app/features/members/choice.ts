import { createStore, useStore, type StoreApi } from 'zustand';
import {
  everyoneIn,
  outcomeOf,
  questionIn,
  startOf,
  trialOf,
  type Question,
} from '../../../teaching/explain/members/quorum-quiz.js';
import { membersIn, without, type Ids } from '../../../teaching/explain/members/change.js';
import { toggled } from '../../../teaching/explain/members/plan.js';
import { newVoters, type Members } from '../../../core/raft/configuration.js';
import { rulesOf, type World } from '../../../core/simulation/world.js';
import type { Raftarium } from '../../store/store.js';
import { useApp } from '../../ui/app-context.js';

export interface Wish {
  readonly kind: 'wish';
  readonly wanted: Members;
  /** True once the change has started. The stage then shows the run again. */
  readonly isRunning: boolean;
}

/** The servers that the user thinks are enough to commit an entry. */
export interface Guess {
  readonly kind: 'guess';
  readonly question: Question;
  readonly chosen: Ids;
  readonly isChecked: boolean;
  readonly tried: readonly Ids[];
  /** The branch and event from which the guess can be simulated; null for a live or recorded run. */
  readonly start: { readonly branch: number; readonly events: number } | null;
  readonly isRunning: boolean;
}

export type Choice = Wish | Guess | null;

/**
 * The stage and the panel share the selection. It is not part of the tool, because a lesson keeps its own tool during a
 * quiz.
 */
const stores = new WeakMap<Raftarium, StoreApi<Choice>>();

function storeOf(raftarium: Raftarium): StoreApi<Choice> {
  const store = stores.get(raftarium) ?? createStore<Choice>(() => null);
  stores.set(raftarium, store);
  return store;
}

export const useChoice = (): Choice => useStore(storeOf(useApp().raftarium));

export const choose = (raftarium: Raftarium, choice: Choice): void =>
  storeOf(raftarium).setState(choice, true);

export function guessAbout(question: Question, start: Guess['start'] = null): Guess {
  return {
    kind: 'guess',
    question,
    chosen: [question.leader],
    isChecked: false,
    tried: [],
    start,
    isRunning: false,
  };
}

export const checked = (guess: Guess, chosen = guess.chosen): Guess => ({
  ...guess,
  chosen,
  isChecked: true,
  tried: [...guess.tried, chosen],
});

/** Adds a server to the selection, or removes it. In a cluster whose voters are fixed, it can only be a learner. */
export function press(raftarium: Raftarium, id: string, asLearner = false): void {
  const choice = storeOf(raftarium).getState();
  if (choice?.kind === 'guess') {
    const { leader, change } = choice.question;
    if (id === leader || choice.isRunning || !everyoneIn(change).includes(id)) return;
    choose(raftarium, { ...choice, chosen: toggled(choice.chosen, id), isChecked: false });
  } else if (choice !== null) {
    const { world } = raftarium.playhead().moment;
    const isLearner = asLearner || rulesOf(world).changesVoters() === null;
    const voters = isLearner ? choice.wanted.voters : toggled(choice.wanted.voters, id);
    // A learner whose promotion is undone remains a learner.
    const isToggled = isLearner || membersIn(world).learners.includes(id);
    const learners = without(
      isToggled ? toggled(choice.wanted.learners, id) : choice.wanted.learners,
      voters,
    );
    choose(raftarium, { kind: 'wish', wanted: { voters, learners }, isRunning: false });
  }
}

/** Opens the membership panel until another tool or cluster replaces it, or safety is violated. */
function take(raftarium: Raftarium, first: Choice): void {
  const { store } = raftarium;
  const { getState: current } = storeOf(raftarium);
  const {
    tab,
    watched,
    moment: {
      world: { capabilities },
    },
  } = store.getState();
  if (watched === null) raftarium.pause();
  raftarium.show('cluster');
  raftarium.select(null);
  raftarium.lookThrough(null);
  raftarium.hold({
    name: 'members',
    choice(digit) {
      const id = store.getState().moment.world.servers[digit - 1]?.id;
      return id === undefined || current()?.isRunning ? null : () => press(raftarium, id);
    },
    // A clicker first checks the guess, and then simulates it.
    goOn() {
      const choice = current();
      if (choice?.kind !== 'guess' || choice.isRunning) return false;
      if (choice.isChecked) tryOut(raftarium, choice);
      else choose(raftarium, checked(choice));
      return true;
    },
  });
  choose(raftarium, first);
  raftarium.turnTo('tool');
  const held = store.getState().tool;
  const stop = store.subscribe(({ tool, moment: { world, safety } }, before) => {
    const isSameCluster =
      watched !== null ||
      (world.capabilities.join() === capabilities.join() &&
        world.servers.length === before.moment.world.servers.length);
    const holds = safety.violations.length <= before.moment.safety.violations.length;
    if (tool === held && isSameCluster && holds) return;
    stop();
    choose(raftarium, null);
    if (tool === held) raftarium.hold(null);
    if (store.getState().tool === null && store.getState().tab === 'tool') raftarium.turnTo(tab);
  });
}

export function takeWish(raftarium: Raftarium): void {
  const members = membersIn(raftarium.playhead().moment.world);
  take(raftarium, {
    kind: 'wish',
    wanted: { voters: newVoters(members), learners: members.learners },
    isRunning: false,
  });
}

export function takeBet(raftarium: Raftarium, question: Question): void {
  const { watched, branch, moment } = raftarium.store.getState();
  const isOurs = watched === null && !raftarium.run().isSeen;
  take(
    raftarium,
    guessAbout(question, isOurs ? { branch: branch.id, events: startOf(question, moment) } : null),
  );
}

/** Enough for an election and for a learner to catch up. */
const MOST_EVENTS = 400;

/** Steps a simulated run until the condition holds, or gives up after `MAX_SKIPPED_EVENTS`. */
export function skipUntil(raftarium: Raftarium, holds: (world: World) => boolean): void {
  for (let i = 0; i < MOST_EVENTS && !holds(raftarium.playhead().moment.world); i++)
    raftarium.step();
}

/** Skips to the next entry that needs two majorities, and starts the quiz about it. */
export function betAhead(raftarium: Raftarium): void {
  skipUntil(raftarium, (world) => questionIn(world) !== null);
  const question = questionIn(raftarium.playhead().moment.world);
  if (question === null) return;
  raftarium.hold(null);
  takeBet(raftarium, question);
}

/** Goes back to the moment when the entry was appended; false if that is not possible. */
function rewind(raftarium: Raftarium, { start }: Guess): boolean {
  const { branches } = raftarium.store.getState();
  if (start === null || !branches.some(({ id }) => id === start.branch)) return false;
  raftarium.goToBranch(start.branch);
  raftarium.seek(start.events);
  return true;
}

export function betAgain(raftarium: Raftarium, guess: Guess): void {
  rewind(raftarium, guess);
  choose(raftarium, { ...guessAbout(guess.question, guess.start), tried: guess.tried });
}

/** Replays the run with only the chosen servers reachable. A live or recorded run just continues. */
export function tryOut(raftarium: Raftarium, guess: Guess): void {
  const { question, chosen } = guess;
  if (!rewind(raftarium, guess)) {
    raftarium.hold(null);
    raftarium.play();
    return;
  }
  for (const command of trialOf(chosen, raftarium.playhead().moment.world))
    raftarium.dispatch(command);
  choose(raftarium, { ...guess, isRunning: true });
  if (outcomeOf(question, chosen, raftarium.playhead().moment.world) === 'open') raftarium.play();
}
