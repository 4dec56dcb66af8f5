import { helpWords } from '../../../../i18n/catalogs/help.js';
import { useApp, useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import { SymbolLegend } from './legend.js';
import '../../../ui/kbd.css';
import '../../../ui/check.css';
import './help-sheet.css';

/** Explains the page and its keyboard shortcuts. */
export function HelpSheet() {
  const words = useLocalizedCatalog(helpWords);
  return (
    <div className="help reading-column">
      <h2 className="section-title">{words.help.title}</h2>
      <p>{words.help.intro}</p>
      <p>{words.help.covers}</p>
      <div className="principles row">
        <dl>
          {words.help.principles.map(([term, definition]) => (
            <div key={term}>
              <dt>{term}</dt>
              <dd className="muted">{definition}</dd>
            </div>
          ))}
        </dl>
      </div>

      {window.matchMedia('(pointer: coarse)').matches && <TouchGestures words={words.help} />}
      <SymbolLegend words={words.legend} />
      <KeyboardShortcuts words={words.help} />
      <p className="note">{words.help.paper}</p>
      <p className="note">{words.help.realSystems}</p>
    </div>
  );
}

function TouchGestures({ words }: { readonly words: (typeof helpWords)['en']['help'] }) {
  return (
    <section className="keyboard">
      <h3>{words.touch}</h3>
      <dl className="stack">
        {words.touchList.map(([touch, meaning]) => (
          <div key={touch}>
            <dt>{touch}</dt>
            <dd className="muted">{meaning}</dd>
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
            <dd className="muted">{meaning}</dd>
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
