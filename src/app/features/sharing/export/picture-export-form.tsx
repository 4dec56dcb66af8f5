import { Copy, Download } from 'lucide-react';
import { useState } from 'react';
import { LANGUAGE_NAMES, type Language } from '../../../../i18n/languages.js';
import { pictureExportWords } from '../../../../i18n/catalogs/picture-export.js';
import type { Theme } from '../../../store/state/preferences.js';
import type { AppState } from '../../../store/state/app-state.js';
import { useApp, useWords, useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import type { DraftKey } from '../../../store/state/drafts.js';
import { usePersistedDraft } from '../../../ui/use-draft.js';
import {
  enumValidator,
  optionalFieldsValidator,
} from '../../../../core/history/json-validators.js';
import { SelectField } from './select-field.js';
import { ClipExportForm } from './clip-export-form.js';
import { PICTURE_VIEWS, type PictureView } from './picture-content.js';
import type { PictureOptions } from './offscreen-page.js';
import { PicturePreview } from './picture-preview.js';
import { copyPicture, exportFileName, renderPictureFile } from './render-picture-file.js';
import { useSlideOptions } from './use-slide-options.js';
import { downloadFile } from '../../../ui/download-file.js';

type PictureChoices = Partial<Pick<PictureOptions, 'subject' | 'theme' | 'language'>>;

const PICTURE_DRAFT: DraftKey<PictureChoices> = {
  name: 'picture',
  validate: optionalFieldsValidator({
    subject: enumValidator(PICTURE_VIEWS, 'text'),
    theme: enumValidator<Theme>(['light', 'dark'], 'text'),
    language: enumValidator(Object.keys(LANGUAGE_NAMES) as Language[], 'text'),
  }),
};

const showsComparison = ({ sheet, comparison }: AppState): boolean =>
  sheet !== 'logs' && comparison !== null;

/** Exports a picture of the current moment with the user's note, or a clip. Both have the same options. */
export function PictureExportForm({
  kind,
  note,
}: {
  readonly kind: 'picture' | 'clip';
  readonly note: string;
}) {
  const [options, setOptions] = usePictureOptions();
  return (
    <>
      <div className="row">
        <PictureOptionFields options={options} onChange={setOptions} />
      </div>
      {kind === 'clip' ? (
        <ClipExportForm options={options} />
      ) : (
        <PictureActions options={options} note={note} />
      )}
    </>
  );
}

function PictureActions({
  options,
  note,
}: {
  readonly options: PictureOptions;
  readonly note: string;
}) {
  const words = useLocalizedCatalog(pictureExportWords);
  const { raftarium } = useApp();
  const [status, setStatus] = useState('');
  const isComparison = useAppState(showsComparison);

  async function savePicture(format: 'svg' | 'png'): Promise<void> {
    const name = exportFileName(options, raftarium.playhead().time, format);
    downloadFile(await renderPictureFile(raftarium, { ...options, note }, format), name);
    setStatus(words.saved(name));
  }

  async function copy(): Promise<void> {
    await copyPicture(raftarium, { ...options, note });
    setStatus(words.copied);
  }

  const reportingFailure = (action: () => Promise<void>) => () =>
    void action().catch(() => setStatus(words.failed));
  return (
    <section className="stack">
      <PicturePreview options={options} note={note} label={words.title} />
      <div className="row">
        <button type="button" onClick={reportingFailure(() => savePicture('png'))}>
          <Download size={16} /> {words.png}
        </button>
        <button type="button" onClick={reportingFailure(() => savePicture('svg'))}>
          <Download size={16} /> {words.svg}
        </button>
        {'ClipboardItem' in window && (
          <button type="button" onClick={reportingFailure(copy)}>
            <Copy size={16} /> {words.copy}
          </button>
        )}
      </div>
      <p className="note" role="status">
        {status || (isComparison ? words.comparisonNote : words.note)}
      </p>
    </section>
  );
}

/** Returns the picture options and their setter. The defaults match the page. */
function usePictureOptions(): readonly [PictureOptions, (changes: PictureChoices) => void] {
  const [overrides, setOverrides] = usePersistedDraft(PICTURE_DRAFT);
  const isComparison = useAppState(showsComparison);
  return [
    { ...useSlideOptions(), ...overrides, ...(isComparison && { subject: 'all' }) },
    (changes) => setOverrides({ ...overrides, ...changes }),
  ];
}

function PictureOptionFields({
  options,
  onChange,
}: {
  readonly options: PictureOptions;
  readonly onChange: (changes: PictureChoices) => void;
}) {
  const words = useLocalizedCatalog(pictureExportWords);
  const { themes, language } = useWords().top;
  const showsRun = useAppState(({ sheet, comparison }) => sheet !== 'logs' && comparison === null);
  return (
    <>
      {showsRun && (
        <SelectField
          label={words.subject}
          value={options.subject}
          options={PICTURE_VIEWS.map((one) => [one, words.subjects[one]])}
          onChange={(subject: PictureView) => onChange({ subject })}
        />
      )}
      <SelectField
        label={themes.title}
        value={options.theme}
        options={[
          ['light', themes.light],
          ['dark', themes.dark],
        ]}
        onChange={(theme: Theme) => onChange({ theme })}
      />
      <SelectField
        label={language}
        value={options.language}
        options={Object.entries(LANGUAGE_NAMES) as [Language, string][]}
        onChange={(one: Language) => onChange({ language: one })}
      />
    </>
  );
}
