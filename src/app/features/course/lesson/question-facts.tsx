import { logInWords } from '../../../diagrams/log/log-row-label.js';
import { shownCompetingTimers } from '../../../diagrams/stage/labels/use-stage-labels.js';
import { describeCountdown } from '../../../diagrams/stage/screen-reader-lists.js';
import { describeServer, discContentOf } from '../../../diagrams/stage/server-description.js';
import { findNetworkSides } from '../../../../teaching/annotations/network-sides.js';
import { currentLessonStep, partsHiddenByLesson } from '../../../store/modes/lesson-view.js';
import { useApp, useScreenReaderState, useWords } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { joinSentences } from '../../../ui/screen-reader-announcer.js';

/**
 * What a sighted learner reads from the picture to answer a question: the servers, their logs, the timers that compete,
 * and the sides of a partition. It is part of the step's text for screen readers, so it is announced with the question.
 */
export function QuestionFacts(): Markup {
  const words = useWords();
  const state = useScreenReaderState();
  const { time } = useApp().raftarium.playhead();
  const { world } = state.moment;
  const competing = shownCompetingTimers(state);
  const needsLogs =
    !partsHiddenByLesson(state).includes('log') &&
    currentLessonStep(state)?.picture?.diagram !== 'cluster';
  const servers = world.servers.map((server) => {
    const countdown = competing.includes(server.id)
      ? describeCountdown(server, world, words, false, time)
      : '';
    const name = describeServer(server, discContentOf(server, state), words, countdown);
    return needsLogs ? logInWords(name, server.node.log, words) : name;
  });
  const sides = findNetworkSides(world).map(({ ids }) => words.stage.side.of(ids));
  return (
    <small className="in-words">
      {words.stage.inPicture(joinSentences([...servers, ...sides]))}
    </small>
  );
}
