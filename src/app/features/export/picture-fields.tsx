import { Copy, Download } from 'lucide-react';
import { useState } from 'react';
import { LANGUAGES, type Language } from '../../../i18n/languages.js';
import { pictureWords } from '../../../i18n/catalogs/picture.js';
import type { Theme } from '../../store/preferences.js';
import { useApp, useMessages, useSlice, useWordsOf } from '../../ui/app-context.js';
import { Choice } from './choice.js';
import { ClipFields } from './clip-fields.js';
import { SUBJECTS, type Subject } from './composition.js';
import type { Wanted } from './offscreen-page.js';
import { nameOf, save, takePicture } from './take.js';

/**
 * Exports a picture of the current moment with the user's note, as a file or to the clipboard. Also contains the clip
 * form.
 */
export function PictureFields({ says }: { readonly says: string }) {
  const words = useWordsOf(pictureWords);
  const { raftarium } = useApp();
  const [wanted, setWanted] = useWanted();
  const [said, setSaid] = useState('');
  const [filming, setFilming] = useState(false);

  async function take(as: 'svg' | 'png'): Promise<void> {
    const name = nameOf(wanted, raftarium.playhead().time, as);
    save(await takePicture(raftarium, { ...wanted, says }, as), name);
    setSaid(words.saved(name));
  }

  async function copy(): Promise<void> {
    // Some browsers allow clipboard access only during the click, so they get a promise.
    const picture = takePicture(raftarium, { ...wanted, says }, 'png');
    await navigator.clipboard.write([new ClipboardItem({ 'image/png': picture })]);
    setSaid(words.copied);
  }

  const trying = (act: () => Promise<void>) => () => void act().catch(() => setSaid(words.failed));
  return (
    <>
      <section>
        <h3>{words.title}</h3>
        <div className="row">
          <Choices wanted={wanted} onChange={setWanted} />
        </div>
        <div className="row">
          <button type="button" onClick={trying(() => take('png'))}>
            <Download size={16} /> {words.png}
          </button>
          <button type="button" onClick={trying(() => take('svg'))}>
            <Download size={16} /> {words.svg}
          </button>
          {'ClipboardItem' in window && (
            <button type="button" onClick={trying(copy)}>
              <Copy size={16} /> {words.copy}
            </button>
          )}
        </div>
        <p className="note" role="status">
          {said || words.note}
        </p>
      </section>
      <details onToggle={({ currentTarget }) => setFilming(currentTarget.open)}>
        <summary>{words.clip.title}</summary>
        {filming && <ClipFields wanted={wanted} />}
      </details>
    </>
  );
}

/** The defaults match the page. */
function useWanted(): readonly [Wanted, (wanted: Wanted) => void] {
  const { theme, language } = useSlice((state) => state.preferences);
  const [chosen, choose] = useState<Partial<Wanted>>({});
  return [{ subject: 'all', theme, language, ...chosen }, choose];
}

function Choices({
  wanted,
  onChange,
}: {
  readonly wanted: Wanted;
  readonly onChange: (wanted: Wanted) => void;
}) {
  const words = useWordsOf(pictureWords);
  const { themes, language } = useMessages().top;
  return (
    <>
      <Choice
        label={words.subject}
        value={wanted.subject}
        options={SUBJECTS.map((one) => [one, words.subjects[one]])}
        onChange={(subject: Subject) => onChange({ ...wanted, subject })}
      />
      <Choice
        label={themes.title}
        value={wanted.theme}
        options={[
          ['light', themes.light],
          ['dark', themes.dark],
        ]}
        onChange={(theme: Theme) => onChange({ ...wanted, theme })}
      />
      <Choice
        label={language}
        value={wanted.language}
        options={Object.entries(LANGUAGES) as [Language, string][]}
        onChange={(one: Language) => onChange({ ...wanted, language: one })}
      />
    </>
  );
}
