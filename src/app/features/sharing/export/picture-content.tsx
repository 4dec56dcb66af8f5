import { Suspense } from 'react';
import { currentLessonStep, partsHiddenByLesson } from '../../../store/modes/lesson-view.js';
import type { LogViewName } from '../../../store/state/app-state.js';
import { useAppState } from '../../../ui/app-context.js';
import { FastForwardNote } from '../../../ui/fast-forward-note.js';
import { SpaceTimeDiagram } from '../../../diagrams/space-time/space-time-diagram.js';
import { Stage } from '../../../diagrams/stage/stage.js';
import { textDirectionOf } from '../../../ui/text-direction.js';
import { Comparison } from '../../course/comparison/lazy.js';
import { QuestionLogsFigure } from '../../course/lesson/question-logs-figure.js';
import { useActiveStep } from '../../course/lesson/use-active-step.js';
import { LogQuestionSheet } from '../../explore/log-questions/lazy.js';
import { RolePicture } from '../../panels/roles/lazy.js';
import { StateMachineValuesView } from '../../panels/values/lazy.js';
import { RunLogs } from '../../panels/values/run-logs.js';
import { pictureOfStep, showsRun } from '../../course/lesson/step-picture.js';
import { logViewOf, mainViewOf, showsTextAlone } from '../../../store/modes/authored-picture.js';
import { ReplicationView } from '../../../diagrams/replication/replication-view.js';
import { PictureHeadline } from './picture-headline.js';
import './picture-content.css';

export const PICTURE_VIEWS = [
  'all',
  'stage',
  'log',
  'values',
  'replication',
  'space-time',
] as const;

export type PictureView = (typeof PICTURE_VIEWS)[number];

/** The content of a picture, drawn by the page's own components. */
export function PictureContent({
  view: pictureView,
  note,
  isClip = false,
}: {
  readonly view: PictureView;
  /** A note at the top of the picture; empty for none. */
  readonly note: string;
  readonly isClip?: boolean;
}) {
  const mainView = useAppState((state) => {
    const view = mainViewOf(state);
    const hasFigure = currentLessonStep(state)?.figure !== undefined;
    return view === 'cluster' || (view === 'replication' && hasFigure) ? 'stage' : view;
  });
  const hiddenParts = useAppState((state) => partsHiddenByLesson(state).join(' '));
  const pageShowsLogs = useAppState(
    (state) =>
      !partsHiddenByLesson(state).includes('log') || currentLessonStep(state)?.figure !== undefined,
  );
  const isTextAlone = useAppState(showsTextAlone) && pictureView === 'all';
  // On a slide, Space-time takes the room of the logs, as it does on a projector.
  const isSlide = useAppState(({ runDescription }) => runDescription?.outline !== undefined);
  const hasRoomForLogs = isSlide ? mainView === 'stage' : mainView !== 'replication';
  const isOnPage = (view: PictureView) =>
    view === 'log' ? pageShowsLogs && hasRoomForLogs : view === mainView;
  const shows = (view: PictureView) =>
    pictureView === view ||
    (pictureView === 'values' && (view === 'stage' || view === 'log')) ||
    (pictureView === 'all' && !isTextAlone && isOnPage(view));
  const logView = useAppState((state) => {
    const view = pictureView === 'values' ? 'values' : logViewOf(state);
    return view === 'roles' && pictureView === 'log' ? 'logs' : view;
  });
  const servers = useAppState(({ moment }) => moment.world.servers.length);
  // A clip keeps one layout, because the logs can fill while it plays.
  const hasEmptyLogs = useAppState(
    (state) =>
      !isClip &&
      logView === 'logs' &&
      currentLessonStep(state)?.figure === undefined &&
      state.moment.world.servers.every(({ node }) => node.log.length === 0),
  );
  const comparison = useAppState((state) => state.comparison);
  if (useAppState(({ sheet }) => sheet === 'logs'))
    return (
      <div data-picture className="composition of-all of-sheet">
        <Suspense fallback={<div aria-busy="true" />}>
          <LogQuestionSheet />
        </Suspense>
      </div>
    );
  if (comparison !== null)
    return (
      <div data-picture className="composition of-comparison">
        <Suspense fallback={<div aria-busy="true" />}>
          <Comparison subject={comparison} isPicture />
        </Suspense>
      </div>
    );
  return (
    <div
      data-picture
      className={`composition of-${pictureView} ${note === '' ? '' : 'noted'}`}
      data-text-alone={isTextAlone || undefined}
      data-empty-logs={hasEmptyLogs || undefined}
      data-log-view={logView}
      data-unexplained={hiddenParts}
      style={{ '--nodes': servers }}
    >
      {note !== '' && (
        <p className="note-on-picture" dir={textDirectionOf(note)}>
          {note}
        </p>
      )}
      {pictureView === 'all' && (
        <section className="headline-bar">
          <PictureHeadline />
          <FastForwardNote />
        </section>
      )}
      {shows('stage') && <Stage />}
      <Suspense fallback={<div aria-busy="true" />}>
        {shows('space-time') && <SpaceTimeDiagram isPicture />}
        {shows('replication') && <ReplicationView isPicture />}
      </Suspense>
      {shows('log') && <PictureLogs view={logView} />}
    </div>
  );
}

const LOG_DIAGRAMS = { logs: RunLogs, values: StateMachineValuesView, roles: RolePicture };

/** Renders the diagram beside the cluster. If a lesson step shows its own figure, renders that figure instead. */
function PictureLogs({ view }: { readonly view: LogViewName }) {
  const current = useActiveStep();
  const figure = showsRun(pictureOfStep(current)) ? undefined : current?.step.figure;
  const Diagram = LOG_DIAGRAMS[view];
  if (figure !== undefined) return <QuestionLogsFigure rows={figure} />;
  return (
    <Suspense fallback={<div aria-busy="true" />}>
      <Diagram />
    </Suspense>
  );
}
