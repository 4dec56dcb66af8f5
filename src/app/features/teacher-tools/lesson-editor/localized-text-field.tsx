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
  return (
    <label className="stack">
      <span className="field-label">{label}</span>
      <input
        value={value == null ? '' : localizeText(value, language)}
        maxLength={maxLength}
        onChange={({ target }) =>
          onChange(withTranslation(value ?? undefined, language, target.value))
        }
      />
    </label>
  );
}
