import { useId } from 'react';
import { boundedStringValidator, listValidator } from '../../../../core/history/json-validators.js';
import type { LessonWords } from '../../../../i18n/en/lesson-ui.js';
import type { DraftKey } from '../../../store/state/drafts.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { usePersistedDraft } from '../../../ui/use-draft.js';
import { useLessonWords } from '../../../ui/use-lesson-words.js';
import { agreesOn, type KeyOption } from './answer-keys.js';
import '../../../ui/check.css';

/** The ids of the answer keys that the teacher has chosen, in all tables. */
export const CHOSEN_KEYS: DraftKey<readonly string[]> = {
  name: 'results.keys',
  validate: listValidator(Infinity, boundedStringValidator(Infinity)),
};

/** Describes a key by the number of its questions, and by those on which another key differs. */
function describeKey(
  key: KeyOption,
  keys: readonly KeyOption[],
  words: LessonWords['check'],
): readonly string[] {
  const disputed = key.questions.filter((one) => keys.some((other) => !agreesOn(other, one)));
  return [
    words.questionCount(key.questions.length),
    ...disputed.map(({ ask, correctId, correctText }) =>
      words.keyDetail(ask, correctText ?? words.answer(correctId + 1)),
    ),
  ];
}

/** Lets the teacher choose the key by which all results in a table are marked. */
export function AnswerKeyChoice({ keys }: { readonly keys: readonly KeyOption[] }): Markup {
  const { check } = useLessonWords();
  const name = useId();
  const [chosenIds = [], setChosenIds] = usePersistedDraft(CHOSEN_KEYS);
  const ofOtherTables = chosenIds.filter((id) => !keys.some((key) => key.id === id));
  return (
    <fieldset className="answer-keys form-card stack">
      <legend className="field-label">{check.keys.title}</legend>
      <p className="note">{check.keys.reason}</p>
      <label className="check">
        <input
          type="radio"
          name={name}
          checked={!keys.some(({ isChosen }) => isChosen)}
          onChange={() => setChosenIds(ofOtherTables)}
        />
        {check.keys.none}
      </label>
      {keys.map((key) => (
        <label key={key.number} className="check">
          <input
            type="radio"
            name={name}
            checked={key.isChosen}
            onChange={() => setChosenIds([...ofOtherTables, key.id])}
          />
          <span>
            <b>{check.keys.option(key.number, key.results.size, key.isOpen)}</b>
            {describeKey(key, keys, check).map((line, i) => (
              <small key={[i, line].join(' ')}> {line}</small>
            ))}
          </span>
        </label>
      ))}
    </fieldset>
  );
}
