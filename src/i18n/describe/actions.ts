import type { FactOfKind } from '../../core/simulation/facts.js';
import type { LatestAction } from '../../teaching/episodes/latest-action.js';
import { phrase } from '../phrases.js';
import { commandInSentence } from '../short-command-formats.js';

/**
 * Describes an action and its repeats in a short past-tense sentence, such as "You crashed S1." Returns null if the
 * regular headline for `fact` can be used instead.
 */
export function actionPhrase({ fact, repeats, leader, request }: LatestAction) {
  const nodes = [
    ...new Set(repeats.flatMap(({ fact: one }) => ('node' in one ? (one.node ?? []) : []))),
  ].toSorted();
  const by = 'by' in fact && fact.by === 'you' ? 'user' : 'run';
  const count = repeats.length;
  switch (fact.kind) {
    case 'killed':
    case 'frozen':
      return leader === null
        ? phrase(`${by}-${fact.kind}`, { nodes, count: nodes.length })
        : phrase(`${by}-${fact.kind}-leader`, { nodes });
    case 'wiped':
      return phrase('down-and-wiped', { nodes, count: nodes.length });
    case 'restarted':
    case 'thawed':
      return phrase(`${by}-${fact.kind}`, { nodes, count: nodes.length });
    case 'timed-out-by-hand':
    case 'election-started':
    case 'pre-vote-started':
      return phrase('servers-timed-out', { nodes });
    case 'timers-met':
    case 'timers-spread':
    case 'settings-changed':
      return phrase(`after-${fact.kind}`);
    case 'transfer-by-hand':
      return phrase('handover-began', fact);
    case 'reconfigure-by-hand':
      return phrase('change-began', fact);
    case 'isolated':
      return fact.by === 'you' ? cutOffPhrase([fact.node], leader) : null;
    case 'partitioned':
      return fact.groups.length > 1 ? partitionPhrase(fact, leader) : null;
    case 'link-cut':
    case 'link-healed':
    case 'message-dropped':
      return count > 1 && by === 'user' ? phrase(`repeated-${fact.kind}`, { count }) : null;
    default:
      return request && requestPhrase(request, count);
  }
}

function partitionPhrase({ groups, by }: FactOfKind<'partitioned'>, leader: string | null) {
  const [nodes = [], rest = []] = groups.toSorted((a, b) => a.length - b.length);
  return by !== 'you' || groups.length > 2 || nodes.length === rest.length
    ? phrase('after-partition')
    : cutOffPhrase(nodes, leader);
}

function cutOffPhrase(nodes: readonly string[], leader: string | null) {
  if (leader === null || !nodes.includes(leader))
    return phrase('user-cut-off', { nodes, count: nodes.length });
  const others = nodes.filter((node) => node !== leader);
  return others.length === 0
    ? phrase('user-cut-off-leader', { nodes })
    : phrase('user-cut-off-with-leader', { leader, nodes: others });
}

function requestPhrase({ command }: NonNullable<LatestAction['request']>, count: number) {
  return count > 1
    ? phrase('requests-came', { count })
    : phrase('client-wrote', { command: commandInSentence(command) });
}
