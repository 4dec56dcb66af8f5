import type { RaftNode } from '../../../core/raft/node.js';
import { findLeader } from '../../../core/simulation/world.js';
import { localizeText } from '../../../i18n/localized-text.js';
import type { AppState } from '../../store/state/app-state.js';
import { visibleHighlight } from '../../store/playback/visible-highlight.js';
import { hasOpenLessonQuestion } from '../../store/modes/is-awaiting-quiz-answer.js';
import { currentLessonStep } from '../../store/modes/lesson-view.js';
import { picturedStopText } from '../../store/playback/scenario-stops.js';
import type { VerdictText } from './verdict-layout.js';

const indexesOf = ({ id, commitIndex, lastApplied }: RaftNode, leader: RaftNode | undefined) => ({
  nextIndex: leader?.leadership?.nextIndex[id],
  matchIndex: leader?.leadership?.matchIndex[id],
  commitIndex,
  lastApplied,
});

/**
 * Returns a label such as "commitIndex 3" for each highlighted server. A label lists only the Figure 2 variables that
 * the text of the current scenario stop or lesson step mentions.
 */
export function indexVariableLabels(state: AppState): readonly VerdictText[] {
  const highlight = visibleHighlight(state);
  if (highlight?.latest.fact.kind !== 'servers-named' || hasOpenLessonQuestion(state)) return [];
  const stop = picturedStopText(state);
  const headline = [stop?.title, stop?.why, currentLessonStep(state)?.seen]
    .map((text = '') => localizeText(text, state.preferences.language))
    .join();
  const { world } = state.moment;
  const annotated = new Set([
    ...highlight.highlightedServers,
    ...highlight.latest.annotations.map(({ node }) => node),
  ]);
  return world.servers.flatMap(({ id, node }) => {
    const text = Object.entries(indexesOf(node, findLeader(world)?.node))
      .filter(([name, value]) => value !== undefined && headline.includes(name))
      .map(([name, value]) => `${name}\u00A0${value}`)
      .join(', ');
    const isShown = text !== '' && annotated.has(id);
    return isShown ? [{ node: id, tone: 'plain', text, compared: '' }] : [];
  });
}
