import { useState } from 'react';
import { EXAMPLE_LOGS, isExample } from '../../../../teaching/log-questions/example-logs.js';
import type { LogQuestion } from '../../../../teaching/log-questions/log-question.js';
import type { LogSheet } from '../../../../teaching/log-questions/log-sheet.js';
import { useApp } from '../../../ui/app-context.js';
import { DiscardDraftButton } from '../../../ui/discard-draft-button.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { usePersistedDraft } from '../../../ui/use-draft.js';
import { formatLogSheetHash } from '../../../urls/log-sheet-hash.js';
import { createLogEditorState, type LogEditorState } from './log-input.js';
import {
  LOGS_DRAFT_KEY,
  logQuestionFromWorld,
  questionOfDraft,
  type LogsDraft,
} from './open-log-sheet.js';

const hashOf = (question: LogQuestion): string => formatLogSheetHash({ question, hidden: [] });

/**
 * Returns the log editor's state and a function that edits it. Edits are also saved as a draft. Opening a link or an
 * example changes the displayed logs without overwriting that draft.
 */
export function useLogEditorState({
  question,
  hidden,
}: LogSheet): readonly [LogEditorState, (next: LogEditorState) => void] {
  const { raftarium } = useApp();
  const [draft, setDraft] = usePersistedDraft(LOGS_DRAFT_KEY);
  const [lastEdit, setLastEdit] = useState<LogEditorState>();
  const { rows = [], text: pasted } = draft?.hash === hashOf(question) ? draft : {};
  const input = {
    ...(lastEdit?.question === question ? lastEdit : createLogEditorState(question)),
    drafts: rows.map((text) => text ?? undefined),
    text: pasted,
  };
  function edit(next: LogEditorState): void {
    setLastEdit(next);
    const hash = hashOf(next.question);
    const isPrepared = next.question === question || isExample(next.question);
    const hasText = [next.text, ...next.drafts].some((text) => text !== undefined);
    if (!isPrepared || hash === draft?.hash || hasText)
      setDraft({
        hash,
        rows: next.drafts.map((text) => text ?? null),
        text: next.text,
        unread: next.question.unread,
        added: next.question.added,
      });
    if (next.question !== question) raftarium.showLogSheet({ question: next.question, hidden });
  }
  return [input, edit];
}

export function DiscardLogsButton({ sheet }: { readonly sheet: LogSheet }): Markup {
  const { raftarium } = useApp();
  const [draft, setDraft] = usePersistedDraft(LOGS_DRAFT_KEY);
  const ofRun = logQuestionFromWorld(raftarium.playhead().moment.world);
  function show(next: LogsDraft | undefined): void {
    setDraft(next);
    const question = next === undefined ? ofRun : questionOfDraft(next);
    raftarium.showLogSheet({ ...sheet, question: question ?? EXAMPLE_LOGS['figure-8'] });
  }
  const isShown = draft?.hash === hashOf(sheet.question);
  return (
    <DiscardDraftButton
      draft={isShown ? draft : undefined}
      kept={draft}
      usesRun={ofRun !== null}
      onChange={show}
    />
  );
}
