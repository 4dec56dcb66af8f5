import { Plus, Trash2 } from 'lucide-react';
import { Suspense, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { shareWords } from '../../../../i18n/catalogs/share.js';
import { toRunPoint, type RunPoint } from '../../../../core/history/run-point.js';
import { commandLabel } from '../../../../i18n/command-labels.js';
import { SCENARIO_LIMITS } from '../../../../teaching/scenarios/expectation-validators.js';
import { LESSON_LIMITS } from '../../../../teaching/scenarios/lesson-steps.js';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { documentForLesson } from '../../../../teaching/scenarios/scenario-document.js';
import {
  useApp,
  useAppState,
  useLocalizedCatalog,
  useIsRecorded,
  useWords,
} from '../../../ui/app-context.js';
import { CopyableTextField } from '../../../ui/copy-field.js';
import { nameMoment } from '../../../diagrams/headline/name-moment.js';
import { mayTakeFocus } from '../../../ui/is-embedded.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { ignoreStaleResults } from '../../../ui/keep-latest-result.js';
import { LocalLinkNote } from '../../../ui/local-link-note.js';
import { createRunLink } from '../../../urls/create-run-link.js';
import { pageBaseUrl } from '../../../urls/page-urls.js';
import { useHeadlineContent } from '../../../diagrams/headline/use-headline-content.js';
import { RunLogs } from '../../panels/values/run-logs.js';
import { Stage } from '../../../diagrams/stage/stage.js';
import { DiscardDraftButton } from '../../../ui/discard-draft-button.js';
import { usePersistedDraft } from '../../../ui/use-draft.js';
import { PlaybackBar } from '../../controls/playback/playback-bar.js';
import {
  addStepAtPlayhead,
  stepsFromUserActions,
  setLessonSteps,
  currentPartSteps,
  updateRunDescription,
  type EditRejectionReason,
} from './lesson-editing.js';
import { CorrectionQuestion } from './correction-question.js';
import { editableRunDescription } from './lesson-editing-edition.js';
import {
  findLessonEdit,
  LESSON_EDIT_KEY,
  markLessonShared,
  type LessonEdit,
} from '../../course/progress/lesson-edit.js';
import { lessonPartsInEditor, stepsWithStartMoments } from './lesson-editing-parts.js';
import { EditRejectionNotice, StepFields } from './lesson-editor-step.js';
import {
  discardLessonDraft,
  findUnopenedLessonDraft,
  LESSON_DRAFT_KEY,
  openLessonDraft,
  reattachLessonDraft,
  previewLessonAsLearner,
  restoreLessonDraft,
} from './lesson-draft.js';
import { LocalizedTextField } from './localized-text-field.js';
import { findCustomLessonProblems } from '../../course/lesson/open-lesson.js';
import { useLessonWords, useLocalizer } from '../../../ui/use-lesson-words.js';
import './lesson-editor.css';

/** Turns a run into a lesson, which is shared like any run. It also opens earlier drafts that have only lettered stops. */
export function LessonEditorSheet() {
  const { raftarium } = useApp();
  useLayoutEffect(() => reattachLessonDraft(raftarium), [raftarium]);
  const [file] = usePersistedDraft(LESSON_DRAFT_KEY);
  const [discardedEdit, setDiscardedEdit] = useState<LessonEdit>();
  // Render again when the run description changes, because it determines whether the draft is open.
  useAppState(({ runDescription }) => runDescription);
  const closed = findUnopenedLessonDraft(raftarium)?.runDescription;
  const words = useLessonWords().make;
  const isLive = useAppState(({ liveSource }) => liveSource !== null);
  const isSimulated = !useIsRecorded() && !isLive;
  function changeDraft(restored: string | undefined): void {
    if (restored === undefined) setDiscardedEdit(discardLessonDraft(raftarium));
    else void restoreLessonDraft(raftarium, restored, discardedEdit);
  }
  return (
    <div className="lesson-editor">
      <div className="lesson-fields scrolling stack">
        {!isSimulated && <p>{isLive ? words.notFromLive : words.notFromRecording}</p>}
        {closed === undefined ? isSimulated && <LessonFields /> : <ClosedDraft draft={closed} />}
        <p className="row">
          <DiscardDraftButton
            draft={file}
            usesRun={isSimulated && closed !== undefined}
            onChange={changeDraft}
          />
        </p>
      </div>
      <MomentPreview />
      <PlaybackBar />
    </div>
  );
}

/**
 * Offers to continue a draft that is not open. It is shown instead of the editor's fields, since typing into them would
 * overwrite the draft.
 */
function ClosedDraft({ draft }: { readonly draft: RunDescription }): Markup {
  const { raftarium } = useApp();
  const words = useLessonWords().make;
  const localize = useLocalizer();
  const question = currentPartSteps(draft).find(({ ask }) => ask !== undefined)?.ask;
  return (
    <>
      <h2 className="section-title">{words.draft}</h2>
      <p>{localize(draft.title ?? question ?? '')}</p>
      <p className="row">
        <button type="button" className="primary" onClick={() => void openLessonDraft(raftarium)}>
          {words.continueDraft}
        </button>
      </p>
    </>
  );
}

/** Previews the chosen moment inside the editor, which hides the rest of the page. */
function MomentPreview() {
  const nodes = useAppState(({ moment }) => moment.world.servers.length);
  return (
    <div className="moment-preview" style={{ '--nodes': nodes }} inert>
      <p className="panel-title">{useHeadlineContent().title}</p>
      <Stage />
      <Suspense>
        <RunLogs />
      </Suspense>
    </div>
  );
}

function LessonFields() {
  const { raftarium } = useApp();
  const words = useLessonWords().make;
  const runDescription = useAppState((state) => state.runDescription);
  const draft = editableRunDescription(runDescription);
  const steps = lessonPartsInEditor(draft.lesson).flatMap(stepsWithStartMoments);
  const isReady = steps.length > 0 && findCustomLessonProblems(draft).length === 0;
  // Render again when the author answers the question about their changes.
  usePersistedDraft(LESSON_EDIT_KEY);
  const edit = findLessonEdit(raftarium.drafts, runDescription);
  const isUndecided = edit?.isDecided === false;
  const { commandLabels, sheets } = useWords();
  const [refusal, setRefusal] = useState<EditRejectionReason | null>(null);
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => {
    // Focus the first question only in a new lesson. Focusing an existing step would move the playhead away from the
    // moment that the author has just picked.
    if (raftarium.store.getState().runDescription?.lesson !== undefined) return;
    // Wait for a microtask, because the sheet focuses itself first.
    if (mayTakeFocus()) queueMicrotask(() => focusQuestion(list.current, 0));
  }, [raftarium]);
  function addStepsForActions(): void {
    const added = stepsFromUserActions(raftarium, (command) =>
      commandLabel(commandLabels, command),
    );
    flushSync(() => setLessonSteps(raftarium, added));
    focusQuestion(list.current, 0);
  }
  function addQuestion(): void {
    const result = flushSync(() => addStepAtPlayhead(raftarium));
    if (typeof result === 'number') focusQuestion(list.current, result);
    else setRefusal(result);
  }
  return (
    <>
      <h2 className="section-title">{sheets.make}</h2>
      <LocalizedTextField
        label={words.title}
        maxLength={SCENARIO_LIMITS.title}
        value={draft.title}
        onChange={(title) => updateRunDescription(raftarium, { title: title ?? null })}
      />
      <ol className="stack" ref={list}>
        {Array.from({ length: Math.max(1, steps.length) }, (_, i) => (
          <li key={i}>
            <StepFields index={i} placed={steps[i]} sharedSteps={edit?.sharedSteps} />
          </li>
        ))}
      </ol>
      <p className="row">
        {steps.length === 0 ? (
          <button type="button" onClick={addStepsForActions}>
            <Plus size={16} aria-hidden="true" /> {words.begin}
          </button>
        ) : (
          <>
            <button type="button" onClick={() => previewLessonAsLearner(raftarium, draft)}>
              {words.take}
            </button>
            <button
              type="button"
              disabled={steps.length >= LESSON_LIMITS.steps}
              onClick={addQuestion}
              onBlur={() => setRefusal(null)}
            >
              <Plus size={16} aria-hidden="true" /> {words.add}
            </button>
          </>
        )}
      </p>
      <EditRejectionNotice refusal={refusal} />
      {!isReady && <p className="note">{words.intro}</p>}
      {isUndecided && <CorrectionQuestion />}
      {!isUndecided && isReady && runDescription !== null && (
        <LessonLink runDescription={runDescription} />
      )}
      <details>
        <summary>{words.description}</summary>
        <DescriptionFields draft={draft} />
      </details>
      <p className="note">{words.saveFile}</p>
    </>
  );
}

/** Focuses a step's question, which also shows its moment. The step scrolls to the top, to make room for its answers. */
function focusQuestion(list: HTMLOListElement | null, index: number): void {
  const step = list?.children[index];
  step?.querySelector('input')?.focus();
  if (index > 0) step?.scrollIntoView({ block: 'start' });
}

/** Scrolls to the link if it has appeared because the author ticked the last question's correct answer. */
function revealLink(link: HTMLElement | null): void {
  if (link?.ownerDocument.activeElement?.matches('li:last-child [type=radio]') === true)
    link.scrollIntoView({ block: 'nearest' });
}

const createLessonLink = async (runDescription: RunDescription): Promise<string | null> =>
  runDescription.lesson === undefined
    ? null
    : createRunLink(documentForLesson(runDescription, runDescription.lesson));

function LessonLink({ runDescription }: { readonly runDescription: RunDescription }) {
  const { raftarium } = useApp();
  const words = useLocalizedCatalog(shareWords);
  const { make } = useLessonWords();
  const [link, setLink] = useState<string | null>('');
  const [copied, setCopied] = useState<string>();
  const [trackLatest] = useState(() => ignoreStaleResults<string | null>(setLink));
  useEffect(
    () => void trackLatest(createLessonLink(runDescription)),
    [trackLatest, runDescription],
  );
  const markShared = (): void => markLessonShared(raftarium.drafts, runDescription);
  if (link === null) return <p className="note">{words.noLink}</p>;
  return (
    <div className="stack" ref={revealLink} onCopy={markShared}>
      <CopyableTextField
        label={make.link}
        value={link}
        getLatest={() => createLessonLink(runDescription)}
        onCopied={(text) => {
          setCopied(text);
          markShared();
        }}
      >
        {words.copy}
      </CopyableTextField>
      <LocalLinkNote link={link === '' ? pageBaseUrl() : link} />
      <p className="note" role="status">
        {copied === link && <strong>{make.copied}</strong>} <span>{make.unsaved}</span>
      </p>
    </div>
  );
}

function DescriptionFields({ draft }: { readonly draft: RunDescription }) {
  const { raftarium } = useApp();
  const words = useLessonWords().make;
  const marks = Object.entries(draft.marks ?? {});
  const pageWords = useWords();
  const nameOf = (point: RunPoint): string =>
    nameMoment(raftarium.run(), raftarium.branch().id, point, pageWords);
  return (
    <div className="stack">
      <LocalizedTextField
        label={words.watch}
        value={draft.watch}
        onChange={(watch) => updateRunDescription(raftarium, { watch: watch ?? null })}
      />
      <p className="row">
        {marks.map(([letter, mark]) => (
          <button
            key={letter}
            type="button"
            title={words.unmark}
            onClick={() =>
              updateRunDescription(raftarium, {
                marks: Object.fromEntries(marks.filter(([one]) => one !== letter)),
              })
            }
          >
            ({letter}) {nameOf(toRunPoint(mark))} <Trash2 size={14} aria-label={words.unmark} />
          </button>
        ))}
      </p>
    </div>
  );
}
