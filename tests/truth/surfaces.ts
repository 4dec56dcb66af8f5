import { atWork } from '../../src/teaching/explain/latest-write.js';
import { PROCEDURES } from '../../src/teaching/explain/figure-2.js';
import { markOf } from '../../src/teaching/explain/pseudocode.js';
import { decidedBeyond } from '../../src/teaching/explain/capability-questions.js';
import { expectedOf } from '../../src/teaching/explain/reply-outcome.js';
import { situationOf } from '../../src/teaching/explain/situation.js';
import { checksOf } from '../../src/teaching/explain/rpc-decision.js';
import { uncommittedIn } from '../../src/teaching/explain/uncommitted.js';
import { enCode } from '../../src/i18n/en/code.js';
import { enCaptions } from '../../src/i18n/en/captions.js';
import { en } from '../../src/i18n/en/messages.js';
import { greetingSayings } from '../../src/i18n/describe/greeting.js';
import { checkSaying, expectedSaying } from '../../src/i18n/describe/exchanges.js';
import { enUncommitted } from '../../src/i18n/en/uncommitted.js';
import { uncommittedSayings } from '../../src/i18n/describe/uncommitted.js';
import { sayingsOf, situationSayings } from '../../src/i18n/facts.js';
import type { Saying, Texts } from '../../src/i18n/texts.js';
import { RULES } from '../../src/core/raft/facts.js';
import type { Claim } from './claims.js';
import { code } from './code.js';
import { codeBeyond } from './code-beyond.js';
import { clients } from './events/clients.js';
import { leadership } from './events/leadership.js';
import { controls } from './events/controls.js';
import { elections } from './events/elections.js';
import { members } from './events/members.js';
import { network } from './events/network.js';
import { processes } from './events/processes.js';
import { replication } from './events/replication.js';
import { snapshots } from './events/snapshots.js';
import { checks, sequels } from './exchanges.js';
import { greeting } from './greeting.js';
import { inspected, inspector } from './inspector.js';
import { predictions } from './predictions.js';
import { refutations, wrongAnswers } from './refutations.js';
import type { Scene } from './scene.js';
import { copies, standingBeyond } from './standing-beyond.js';
import { standing } from './standing.js';
import { hasCommitted, uncommitted } from './uncommitted.js';

/** A part of the page with text about events, and its claims. */
export interface Surface {
  readonly name: string;
  readonly claims: readonly Claim[];
  /** The wording for texts that are identified by keys. */
  readonly texts?: Texts;
  readonly textsOf: (scene: Scene) => readonly (string | readonly Saying[])[];
}

/** The page's own description of a request's result, at its arrival. */
const arrivalIn = ({ input, after }: Scene) => {
  if (input?.leg !== 'request') return null;
  const { leg: _, ...exchange } = input;
  return {
    exchange,
    now: after.exchanges.find(({ id }) => id === input.id),
    facts: after.event.facts,
  };
};

const LINES = PROCEDURES.flatMap(({ id, lines }) => lines.map((line) => ({ id, line })));
const linesOf = Object.fromEntries(
  Object.keys(RULES).map((rule) => [
    rule,
    LINES.filter(({ line }) => line.rules.some((one) => one === rule)),
  ]),
);

export const surfaces: readonly Surface[] = [
  {
    name: 'facts',
    claims: [
      ...elections,
      ...replication,
      ...processes,
      ...network,
      ...clients,
      ...controls,
      ...leadership,
      ...snapshots,
      ...members,
    ],
    texts: enCaptions,
    textsOf: ({ after }) => after.event.facts.map(sayingsOf),
  },
  {
    name: 'situations',
    claims: [...standing, ...standingBeyond],
    texts: enCaptions,
    textsOf: ({ after, past }) => [
      situationSayings(situationOf(after, (index, { term }) => past.hasCommitted(index, term))),
    ],
  },
  {
    name: 'an uncommitted entry',
    claims: [...uncommitted, ...copies],
    texts: enUncommitted,
    textsOf: (scene) =>
      scene.after.servers.flatMap(({ id, node }) =>
        [...new Set([node.commitIndex + 1, node.log.length])].flatMap((index) => {
          const why = uncommittedIn(scene.after, id, index, (at, { term }) =>
            hasCommitted(scene, at, term),
          );
          return why === null ? [] : [uncommittedSayings(why)];
        }),
      ),
  },
  {
    name: 'the cluster in the greeting',
    claims: greeting,
    texts: en.greeting.now,
    textsOf({ after }) {
      const work = atWork(after);
      if (work === null) return [];
      return [greetingSayings(work)];
    },
  },
  {
    name: 'the rules that decided a request',
    claims: checks,
    textsOf(scene) {
      const arrival = arrivalIn(scene);
      if (arrival === null) return [];
      return checksOf(arrival.exchange, arrival.facts).map((check) => {
        const { text, values } = checkSaying(check);
        return [{ text, values: { ...values, holds: check.holds } }];
      });
    },
  },
  {
    name: 'a reply that has not arrived yet',
    claims: sequels,
    textsOf(scene) {
      const arrival = arrivalIn(scene);
      if (arrival?.now === undefined) return [];
      const { from, to } = arrival.exchange;
      return [[expectedSaying(expectedOf(arrival.now, arrival.facts), from, to)]];
    },
  },
  {
    name: 'the right answer to a question',
    claims: predictions,
    textsOf({ before, after }) {
      const decided = decidedBeyond(before, after);
      return decided === null
        ? []
        : [[{ text: decided.decision, values: { ...decided.given, outcome: decided.outcome } }]];
    },
  },
  { name: 'a wrong answer to a question', claims: refutations, textsOf: wrongAnswers },
  { name: 'a node’s capabilities in the inspector', claims: inspector, textsOf: inspected },
  {
    name: 'the executed lines of pseudocode',
    claims: [...code, ...codeBeyond],
    textsOf: ({ after }) =>
      [
        ...new Set(
          after.event.facts.flatMap((fact) => ('rule' in fact ? (linesOf[fact.rule] ?? []) : [])),
        ),
      ].flatMap(({ id, line }) => {
        const mark = markOf(line, after.event.facts);
        if (mark === null) return [];
        const said = mark.asWritten ? line.text : `${line.text} ${enCode.otherwise}`;
        return mark.values
          .split('; ')
          .map((values) => `${id}: ${said}${values === '' ? '' : ` [${values}]`}`);
      }),
  },
];
