import { GraduationCap } from 'lucide-react';
import { helpWords } from '../../../i18n/catalogs/help.js';
import { useApp, useWords, useAppState, useCatalogWords } from '../../ui/app-context.js';
import { ModalDialog } from '../../ui/dialog.js';
import { loadAndContinueCourse } from '../lesson/start-course.js';
import { SymbolLegend } from './legend.js';
import '../../ui/kbd.css';
import '../../ui/check.css';
import './help-dialog.css';

/** Explains the page and its keyboard shortcuts. */
export function HelpDialog() {
  const { raftarium: app } = useApp();
  const onClose = () => app.toggleSheet(null);
  const { raftarium } = useApp();
  const { help } = useWords();
  const words = useCatalogWords(helpWords);
  return (
    <ModalDialog title={help.title} closeLabel={help.close} className="help" onClose={onClose}>
      <p>{words.help.intro}</p>
      <p>{words.help.covers}</p>
      <div className="principles">
        <dl>
          {words.help.principles.map(([term, definition]) => (
            <div key={term}>
              <dt>{term}</dt> <dd>{definition}</dd>
            </div>
          ))}
        </dl>
        <button
          type="button"
          className="primary"
          onClick={() => {
            onClose();
            loadAndContinueCourse(raftarium);
          }}
        >
          <GraduationCap size={17} aria-hidden="true" /> {words.help.lessons}
        </button>
      </div>

      {window.matchMedia('(pointer: coarse)').matches && <TouchGestures words={words.help} />}
      <SymbolLegend words={words.legend} />
      <KeyboardShortcuts words={words.help} />
      <p className="note">{words.help.paper}</p>
    </ModalDialog>
  );
}

function TouchGestures({ words }: { readonly words: (typeof helpWords)['en']['help'] }) {
  return (
    <section className="keyboard">
      <h3>{words.touch}</h3>
      <dl className="touches">
        {words.touchList.map(([touch, meaning]) => (
          <div key={touch}>
            <dt>{touch}</dt> <dd>{meaning}</dd>
          </div>
        ))}
      </dl>
    </section>
  );
}

function KeyboardShortcuts({ words }: { readonly words: (typeof helpWords)['en']['help'] }) {
  const { raftarium } = useApp();
  const letterKeys = useAppState((state) => state.preferences.letterKeys);
  return (
    <section className="keyboard">
      <h3>{words.keys}</h3>
      <dl className="keys">
        {words.keyList.map(([keys, meaning]) => (
          <div key={keys}>
            <dt>
              {keys.split(' ').map((key) => (
                <kbd key={key}>{key}</kbd>
              ))}
            </dt>
            <dd>{meaning}</dd>
          </div>
        ))}
      </dl>
      <label className="check">
        <input
          type="checkbox"
          checked={letterKeys}
          onChange={(event) => raftarium.updatePreferences({ letterKeys: event.target.checked })}
        />
        {words.keysNote}
      </label>
    </section>
  );
}
