import { LANGUAGE_NAMES, loadLanguage, type Language } from '../../i18n/languages.js';
import type { Theme } from '../store/state/preferences.js';
import { useApp, useWords, useAppState } from '../ui/app-context.js';

export function AppearanceSettings() {
  const { language, themes, text } = useWords().top;
  return (
    <div className="appearance">
      <span aria-hidden="true">{language}</span>
      <LanguageSwitch />
      <span aria-hidden="true">{themes.title}</span>
      <ThemeSwitch />
      <span aria-hidden="true">{text.title}</span>
      <TextSizeSwitch />
    </div>
  );
}

function LanguageSwitch() {
  const words = useWords();
  const { raftarium } = useApp();
  const current = useAppState((state) => state.preferences.language);
  async function choose(language: Language): Promise<void> {
    await loadLanguage(language);
    raftarium.updatePreferences({ language });
  }
  return (
    <div className="switch" role="group" aria-label={words.top.language}>
      {(Object.keys(LANGUAGE_NAMES) as Language[]).map((language) => (
        <button
          translate="no"
          key={language}
          type="button"
          lang={language}
          aria-pressed={current === language}
          onClick={() => void choose(language)}
        >
          {LANGUAGE_NAMES[language]}
        </button>
      ))}
    </div>
  );
}

function ThemeSwitch() {
  const words = useWords().top.themes;
  const { raftarium } = useApp();
  const current = useAppState((state) => state.preferences.theme);
  return (
    <div className="switch" role="group" aria-label={words.title}>
      {(['light', 'dark'] as const satisfies readonly Theme[]).map((theme) => (
        <button
          key={theme}
          type="button"
          aria-pressed={current === theme}
          onClick={() => raftarium.updatePreferences({ theme })}
        >
          {words[theme]}
        </button>
      ))}
    </div>
  );
}

const TEXT_SCALES = [1, 1.15, 1.3, 1.5, 1.75] as const;

/** The buttons that make the text smaller or larger. */
function TextSizeSwitch() {
  const words = useWords().top.text;
  const { raftarium } = useApp();
  const current = useAppState((state) => state.preferences.text);
  const index = TEXT_SCALES.findIndex((factor) => factor >= current);
  const selectScale = (next: number) => () => {
    const text = TEXT_SCALES[next];
    if (text !== undefined) raftarium.updatePreferences({ text });
  };
  return (
    <div className="switch" role="group" aria-label={words.title}>
      <button
        type="button"
        aria-label={words.smaller}
        disabled={index <= 0}
        onClick={selectScale(index - 1)}
      >
        A−
      </button>
      <output>{Math.round(100 * current)} %</output>
      <button
        type="button"
        aria-label={words.larger}
        disabled={index === TEXT_SCALES.length - 1}
        onClick={selectScale(index + 1)}
      >
        A+
      </button>
    </div>
  );
}
