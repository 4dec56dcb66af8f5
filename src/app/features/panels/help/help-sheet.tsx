import { version } from '../../../../../package.json';
import { helpWords } from '../../../../i18n/catalogs/help.js';
import { useApp, useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import { SymbolLegend } from './legend.js';
import { LicencesLink } from './licences-link.js';
import '../../../ui/kbd.css';
import '../../../ui/check.css';
import './help-sheet.css';

/** Explains the page and its keyboard shortcuts. */
export function HelpSheet() {
  const words = useLocalizedCatalog(helpWords);
  return (
    <div className="help reading-column">
      <h2 className="section-title">{words.help.title}</h2>
      <p className="help-intro muted">{words.help.intro}</p>
      <SymbolLegend words={words.legend} />
      <DefinitionSection title={words.help.colours} items={words.help.principles} />
      {window.matchMedia('(pointer: coarse)').matches && (
        <DefinitionSection title={words.help.touch} items={words.help.touchList} />
      )}
      <KeyboardShortcuts words={words.help} />
      <section className="help-section help-sources stack muted">
        <h3>{words.help.sources}</h3>
        <p>{words.help.covers}</p>
        <p>{words.help.realSystems}</p>
        <p>{words.help.paper}</p>
        <p translate="no">{`Raftarium ${version}`}</p>
        <p>
          <LicencesLink>{words.help.licences}</LicencesLink>
        </p>
      </section>
    </div>
  );
}

interface DefinitionSectionProps {
  readonly title: string;
  readonly items: readonly (readonly [term: string, meaning: string])[];
}

function DefinitionSection({ title, items }: DefinitionSectionProps) {
  return (
    <section className="help-section">
      <h3>{title}</h3>
      <dl className="tiles">
        {items.map(([term, meaning]) => (
          <div key={term}>
            <dt>{term}</dt>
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
    <section className="help-section">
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
