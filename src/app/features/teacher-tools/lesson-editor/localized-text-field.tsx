import { useState } from 'react';
import { localizeText } from '../../../../i18n/localized-text.js';
import type { LocalizedText } from '../../../../teaching/scenarios/localized-text.js';
import { useAppState } from '../../../ui/app-context.js';
import { withTranslation } from './lesson-editing.js';

/** Edits the text in the page's current language. */
export function LocalizedTextField({
  label,
  value,
  onChange,
  maxLength = 300,
}: {
  readonly label: string;
  readonly maxLength?: number;
  readonly value: LocalizedText | null | undefined;
  readonly onChange: (wording: LocalizedText | undefined) => void;
}) {
  const language = useAppState((state) => state.preferences.language);
  // A text that the author empties keeps its other languages, which must not move into the field as they type.
  const [isEmptied, setEmptied] = useState(false);
  const text = value == null ? '' : localizeText(value, language);
  const showsFallback = isEmptied && typeof value === 'object' && value?.[language] === undefined;
  return (
    <label className="stack">
      <span className="field-label">{label}</span>
      <input
        value={showsFallback ? '' : text}
        placeholder={showsFallback ? text : undefined}
        maxLength={maxLength}
        onChange={({ target }) => {
          setEmptied(target.value === '');
          onChange(withTranslation(value ?? undefined, language, target.value));
        }}
      />
    </label>
  );
}
