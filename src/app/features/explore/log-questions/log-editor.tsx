import { Plus, X } from 'lucide-react';
import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import {
  logParseNotePhrase,
  logProblemPhrase,
  namesInRunPhrases,
} from '../../../../i18n/describe/log-answers.js';
import { EXAMPLE_LOGS, isExample } from '../../../../teaching/log-questions/example-logs.js';
import { withNewServer } from '../../../../teaching/log-questions/reader/log-limits.js';
import {
  LOG_QUESTION_LIMITS,
  type LogInputProblem,
  type LogQuestion,
} from '../../../../teaching/log-questions/log-question.js';
import { userEnteredServerName } from '../../../../teaching/log-questions/term-logs.js';
import { useApp } from '../../../ui/app-context.js';
import { MenuButton } from '../../../ui/menu.js';
import { openPastedText } from '../open-files/open-files.js';
import { LogField } from './log-field.js';
import {
  findInputProblem,
  createLogEditorState,
  withEmptyRow,
  withRowEditingEnded,
  withoutRow,
  withPaste,
  withQuestion,
  withRowText,
  withWholeText,
  type LogEditorState,
} from './log-input.js';
import { LogRows, type CellClassNameGetter } from './log-rows.js';
import { LOG_FEEDBACK_ID, PastedTextBox } from './pasted-text-box.js';
import { QuestionOptions } from './question-options.js';
import { useLogAnswerFormatter, useLogSheetWords } from './words.js';
import './log-editor.css';

const { minServers, maxServers } = LOG_QUESTION_LIMITS;
const EXAMPLE_NAMES = Object.keys(EXAMPLE_LOGS) as readonly (keyof typeof EXAMPLE_LOGS)[];

/** True for the output of a Raft server. If the readers cannot be loaded, the text is treated as typed logs. */
const isRecording = (text: string): Promise<boolean> =>
  import('../../../../external/traces/parse-trace.js').then(
    ({ looksLikeTrace }) => looksLikeTrace(text),
    () => false,
  );

/**
 * The editor in which the user types, pastes or clicks together a question's logs. A change that exceeds the limits is
 * rejected with a message.
 */
export function LogEditor({
  input,
  markCell,
  onChange,
}: {
  readonly input: LogEditorState;
  readonly markCell: CellClassNameGetter;
  readonly onChange: (input: LogEditorState) => void;
}) {
  const words = useLogSheetWords();
  const { raftarium } = useApp();
  const section = useRef<HTMLElement>(null);
  const [showsOptions, setShowsOptions] = useState(false);
  const { question } = input;
  const { logs } = question;
  const problem = findInputProblem(input);
  // The rows would show other logs than the refused text, so they wait until it is corrected.
  const showsRows = input.text === undefined || problem === null;
  const canAdd = logs.length < maxServers;
  const canRemove = logs.length > minServers;
  const removeLabel = canRemove ? words.removeServer : words.clearLog;

  function change(next: LogQuestion): boolean {
    const changed = withQuestion(input, next);
    onChange(changed);
    return changed.refusal === null;
  }

  /**
   * Applies a change and renders it before focusing the server's row, so that the caret lands after the row's new last
   * entry.
   */
  function changeAndFocus(next: LogEditorState, server: number): void {
    flushSync(() => onChange(next));
    focusLog(server);
  }

  function focusLog(server: number, addsLog = false): void {
    if (addsLog && server === logs.length) flushSync(() => change(withNewServer(question)));
    section.current?.querySelector<HTMLElement>(`[data-server="${server}"]`)?.focus();
  }

  async function paste(text: string, server: number | null): Promise<void> {
    const next = withPaste(input, text, server);
    if (findInputProblem(next) !== null && (await isRecording(text))) {
      await openPastedText(raftarium, text);
      return;
    }
    flushSync(() => onChange(next));
    section.current?.querySelector('textarea')?.focus({ preventScroll: true });
    section.current?.querySelector('.pasted-logs mark')?.scrollIntoView({ block: 'nearest' });
  }

  const onPaste = useEffectEvent((event: ClipboardEvent) => {
    const field = (event.target as Element).closest('input[type="text"], textarea, [data-server]');
    const server = field?.getAttribute('data-server');
    const text = event.clipboardData?.getData('text/plain') ?? '';
    if (server === null || text.trim() === '') return;
    event.preventDefault();
    // Stop the page's own paste handler from opening the text as a run.
    event.stopPropagation();
    void paste(text, server === undefined ? null : Number(server));
  });
  useEffect(() => {
    const page = section.current?.ownerDocument;
    page?.addEventListener('paste', onPaste);
    return () => page?.removeEventListener('paste', onPaste);
  }, []);

  return (
    <section className="log-editor column" ref={section}>
      <header className="row">
        <h2 className="section-title">{words.logs}</h2>
        <button
          type="button"
          onClick={() => changeAndFocus(createLogEditorState({ logs: logs.map(() => []) }), 0)}
        >
          {words.clear}
        </button>
        <ExampleMenu onChoose={(example) => onChange(createLogEditorState(example))} />
        <button
          type="button"
          aria-expanded={showsRows && showsOptions}
          aria-disabled={!showsRows}
          onClick={() => showsRows && setShowsOptions(!showsOptions)}
        >
          {words.options}
        </button>
      </header>
      {input.text !== undefined && (
        <PastedTextBox
          text={input.text}
          problem={problem}
          onChange={(text) => onChange(withWholeText(input, text))}
        />
      )}
      {showsRows && (
        <LogRows
          question={question}
          renderLog={(server) => (
            <>
              <LogField
                question={question}
                server={server}
                markCell={markCell}
                onChange={change}
                draft={input.drafts[server]}
                onDraft={(text) => onChange(withRowText(input, server, text))}
                onText={(text) => void paste(text, server)}
                onFinish={() => onChange(withRowEditingEnded(input, server))}
                onLeave={(direction, addsLog) => focusLog(server + direction, addsLog)}
              />
              <button
                type="button"
                className="icon"
                aria-label={removeLabel(userEnteredServerName(question, server))}
                onClick={() =>
                  canRemove
                    ? onChange(withoutRow(input, server))
                    : changeAndFocus(withEmptyRow(input, server), server)
                }
              >
                <X size="1em" aria-hidden="true" />
              </button>
            </>
          )}
        />
      )}
      {showsRows && showsOptions && <QuestionOptions question={question} onChange={change} />}
      <div className="log-editor-end">
        {showsRows && (
          <button
            type="button"
            aria-label={words.addServer}
            aria-disabled={!canAdd}
            onClick={() => canAdd && change(withNewServer(question))}
          >
            <Plus size="1em" aria-hidden="true" /> {words.server}
          </button>
        )}
        <EditFeedback
          input={input}
          problem={problem}
          onChange={onChange}
          onDiscard={() => changeAndFocus(createLogEditorState(question), 0)}
        />
      </div>
    </section>
  );
}

function ExampleMenu({ onChoose }: { readonly onChoose: (question: LogQuestion) => void }) {
  const words = useLogSheetWords();
  return (
    <MenuButton label={words.examples} button={words.examples}>
      {(close) =>
        EXAMPLE_NAMES.map((name) => (
          <button
            key={name}
            type="button"
            className="menu-item"
            onClick={() => {
              onChoose(EXAMPLE_LOGS[name]);
              close();
            }}
          >
            {words.exampleNames[name]}
          </button>
        ))
      }
    </MenuButton>
  );
}

/** Shows why the last edit was rejected or how its text was interpreted. Otherwise, it shows editing instructions. */
function EditFeedback({
  input,
  problem,
  onChange,
  onDiscard,
}: {
  readonly input: LogEditorState;
  readonly problem: LogInputProblem | null;
  readonly onChange: (input: LogEditorState) => void;
  readonly onDiscard: () => void;
}) {
  const words = useLogSheetWords();
  const say = useLogAnswerFormatter();
  const { notes, text } = input;
  const close = useRef<HTMLButtonElement>(null);
  const readings =
    text === undefined || problem?.kind !== 'pair-order'
      ? []
      : words.pairHeadings
          .map((heading) => ({
            label: words.readAs(heading),
            next: withWholeText(input, `${heading}\n${text}`),
          }))
          .filter(({ next }) => findInputProblem(next) === null);
  const namesInRun = say(...namesInRunPhrases(input.question));
  return (
    <div>
      <p role="status" id={LOG_FEEDBACK_ID}>
        {problem !== null && (
          <span className="refused error-text">
            {say(logProblemPhrase(problem, LOG_QUESTION_LIMITS))}
          </span>
        )}
        {say(...notes.map(logParseNotePhrase))}
      </p>
      {(problem !== null || text !== undefined) && (
        <div className="row log-input-actions">
          {readings.map(({ label, next }) => (
            <button
              key={label}
              type="button"
              onClick={() => {
                // This button disappears.
                close.current?.focus();
                onChange(next);
              }}
            >
              {label}
            </button>
          ))}
          <button ref={close} type="button" onClick={onDiscard}>
            {problem === null ? words.closeText : words.discard}
          </button>
        </div>
      )}
      {problem === null && notes.length === 0 && !input.question.unread && (
        <p className="note how-to">
          {isExample(input.question) && <b>{words.isExample} </b>}
          {words.howTo}
        </p>
      )}
      {namesInRun !== '' && <p className="note">{namesInRun}</p>}
    </div>
  );
}
