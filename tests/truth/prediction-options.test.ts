// @module-tag slow
import { beforeAll, describe, expect, it } from 'vitest';
import type { DecidingValuePhrase } from '../../src/i18n/describe/predict.js';
import { decidingValuesOf } from '../../src/teaching/explain/predictions/deciding-values.js';
import {
  OUTCOMES_BY_DECISION,
  predictionQuestionFor,
  type PredictionQuestion,
} from '../../src/teaching/explain/predictions/prediction-question.js';
import { isRightAnswer } from '../../src/teaching/explain/predictions/right-answers.js';
import { snapshotRequest } from './events/snapshots.js';
import { configurationIn, entryIn, hasSameIds, isQuorum, termIn } from './paper-rules.js';
import { isOptionTrue, shortestTimeout } from './prediction-options.js';
import { readConfirmers, serversInContact } from './quorum-counts.js';
import { runsOfEveryKind } from './runs.js';
import { scenesOf, type Scene } from './scene.js';

function isValueTrue(
  scene: Scene,
  question: PredictionQuestion,
  { text, values }: DecidingValuePhrase,
): boolean {
  const node = scene.was(question.node);
  const { id, log, leadership } = node;
  const { voters } = configurationIn(node);
  switch (text) {
    case 'term':
      return values.node === id && values.term === node.currentTerm;
    case 'vote':
      return scene.history.votesOf(id, node.currentTerm).includes(values.votedFor);
    case 'no-vote':
      return node.votedFor === null;
    case 'empty-log':
      return log.length === 0;
    case 'log-end':
      return values.index === log.length && values.term === termIn(log, log.length);
    case 'invited':
      return scene.received('/request_vote', 'request')?.request.transfer === true;
    case 'is-leader':
      return leadership !== null;
    case 'no-contact':
      return node.leaderHeardAt === null;
    case 'contact':
    case 'contact-or-restart':
      return (
        values.ms === scene.msSince(node.leaderHeardAt!) &&
        values.limit === shortestTimeout(scene, id)
      );
    case 'entry':
      return values.term === termIn(log, values.index);
    case 'overlap': {
      const { request } = scene.received('/append_entries', 'request') ?? {};
      const sent =
        request?.entries[values.index - request.prevLogIndex - 1]?.term ??
        snapshotRequest(scene)?.lastIncludedTerm;
      return values.term === termIn(log, values.index) && values.sent === sent;
    }
    case 'votes':
      return values.ids.every((voter) =>
        scene.history.votesOf(voter, node.currentTerm).includes(id),
      );
    case 'match-indexes':
      return (
        scene.others(id).every((other) => values.matches.some((one) => one.values.id === other)) &&
        values.matches.every((one) => isValueTrue(scene, question, one))
      );
    case 'match':
      return values.index === leadership?.matchIndex[values.id];
    case 'voters':
      return voters.length === 1 && hasSameIds(values.ids, voters[0]!);
    case 'joint-voters':
      return hasSameIds(values.ids, voters[0]!) && hasSameIds(values.next, voters[1]!);
    case 'no-commit':
      return node.commitIndex === 0;
    case 'last-commit':
      return values.index === node.commitIndex && values.term === termIn(log, values.index);
    case 'lease': {
      const start = scene.now + values.ms - 0.8 * shortestTimeout(scene, id);
      return isQuorum(configurationIn(node), serversInContact(scene, id, start - 1e-6));
    }
    case 'no-lease':
      return scene.is(id).leadership?.beyond?.readRound !== leadership?.beyond?.readRound;
    case 'confirmations':
      return values.ids.every((one) => readConfirmers(scene, id)[0]?.includes(one));
    case 'catching-up':
      return leadership?.beyond?.catchUp !== undefined;
    case 'configuration':
      return entryIn(log, values.index)?.configuration === configurationIn(node);
    case 'no-session':
      return isOptionTrue(scene, question, 'executes');
    case 'session':
      return (
        question.decision === 'session' &&
        question.given.sequence > values.sequence === isOptionTrue(scene, question, 'executes')
      );
  }
}

describe('A question of Predict about a server without a bug', () => {
  const misjudged: string[] = [];
  const untrue: string[] = [];
  const decisions = new Set<string>();
  const secondAnswers = new Set<string>();

  function check(scene: Scene, question: PredictionQuestion, place: string): void {
    decisions.add(question.decision);
    for (const option of OUTCOMES_BY_DECISION[question.decision]) {
      const isTrue = isOptionTrue(scene, question, option);
      if (isTrue && option !== question.outcome) secondAnswers.add(option);
      if (isTrue !== isRightAnswer(question, scene.before, option))
        misjudged.push(`${place}: ${question.decision} ${option} is ${isTrue}`);
    }
    for (const value of decidingValuesOf(question, scene.before))
      if (!isValueTrue(scene, question, value)) untrue.push(`${place}: ${JSON.stringify(value)}`);
  }

  beforeAll(() => {
    for (const { name, worlds } of runsOfEveryKind(50)) {
      for (const scene of scenesOf(worlds)) {
        const question = predictionQuestionFor(scene.before, scene.after);
        if (question === null || Object.keys(scene.before.edits).length > 0) continue;
        if (scene.before.oddities.mistakes[question.node] === undefined)
          check(scene, question, `${name}, event ${scene.after.events}`);
      }
    }
  }, 0);

  it('accepts every true option and no other', () => {
    expect(misjudged).toEqual([]);
  });

  it('states only true values', () => {
    expect(untrue).toEqual([]);
  });

  it('is checked for every decision, and with several true options', () => {
    expect(decisions).toEqual(new Set(Object.keys(OUTCOMES_BY_DECISION)));
    expect([...secondAnswers]).toEqual(
      expect.arrayContaining(['log-behind', 'no-match', 'has-leader']),
    );
  });
});
