import { useState } from 'react';
import { EXAMPLE_LOGS } from '../../../teaching/log-questions/example-logs.js';
import type { LogQuestion } from '../../../teaching/log-questions/log-question.js';
import type { LogSheet } from '../../store/state/log-sheet.js';
import { useApp } from '../../ui/app-context.js';
import { DiscardDraftButton } from '../../ui/discard-draft-button.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { useDraft } from '../../ui/use-draft.js';
import { formatLogSheetHash } from '../../urls/log-sheet-hash.js';
import { inputOf, type LogInput } from './log-input.js';
import {
  LOGS_DRAFT,
  parseLogSheetHash,
  questionAboutWorld,
  type LogsDraft,
} from './open-log-sheet.js';

const hashOf = (question: LogQuestion): string => formatLogSheetHash({ question, hidden: [] });

/**
 * Returns the log editor's state and a function that edits it. Edits are also saved as a draft. Opening a link or an
 * example changes the displayed logs without overwriting that draft.
 */
export function useLogInput({
  question,
  hidden,
}: LogSheet): readonly [LogInput, (next: LogInput) => void] {
  const { raftarium } = useApp();
  const [draft, setDraft] = useDraft(LOGS_DRAFT);
  const [lastEdit, setLastEdit] = useState<LogInput>();
  const rows = draft?.hash === hashOf(question) ? draft.rows : [];
  const input = {
    ...(lastEdit?.question === question ? lastEdit : inputOf(question)),
    drafts: rows.map((text) => text ?? undefined),
  };
  function edit(next: LogInput): void {
    setLastEdit(next);
    const hash = hashOf(next.question);
    const isPrepared =
      next.question === question ||
      Object.values<LogQuestion>(EXAMPLE_LOGS).includes(next.question);
    if (!isPrepared || hash === draft?.hash || next.drafts.some((text) => text !== undefined))
      setDraft({ hash, rows: next.drafts.map((text) => text ?? null) });
    if (next.question !== question) raftarium.showLogSheet({ question: next.question, hidden });
  }
  return [input, edit];
}

export function DiscardLogsButton({ sheet }: { readonly sheet: LogSheet }): Markup {
  const { raftarium } = useApp();
  const [draft, setDraft] = useDraft(LOGS_DRAFT);
  const ofRun = questionAboutWorld(raftarium.playhead().moment.world);
  function show(next: LogsDraft | undefined): void {
    setDraft(next);
    const question = next === undefined ? ofRun : parseLogSheetHash(next.hash).question;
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
