import type { ReactNode } from 'react';
import { useApp, useAppState } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { usePersistedDraft } from '../../../ui/use-draft.js';
import { useLessonWords } from '../../../ui/use-lesson-words.js';
import { isEditUndecided, LESSON_EDIT_KEY } from '../progress/lesson-edit.js';
import { returnToLessonEditor } from './lesson-audience.js';

interface Props {
  readonly children: ReactNode;
  /** Called before the editor opens. */
  readonly onLeave: () => void;
}

/** Replaces the controls that hand out a changed lesson, until its author has said whether it is a correction. */
export function UnlessEditIsUndecided({ children, onLeave }: Props): Markup {
  const { raftarium } = useApp();
  const words = useLessonWords().make.kindOfEdit;
  const runDescription = useAppState((state) => state.runDescription);
  // Render again when the author answers, in any tab.
  usePersistedDraft(LESSON_EDIT_KEY);
  if (!isEditUndecided(raftarium.drafts, runDescription)) return <>{children}</>;
  return (
    <>
      <p role="status">{words.beforeSharing}</p>
      <button
        type="button"
        onClick={() => {
          onLeave();
          returnToLessonEditor(raftarium);
        }}
      >
        {words.toEditor}
      </button>
    </>
  );
}
