import { GraduationCap } from 'lucide-react';
import { guideWords } from '../../../i18n/catalogs/guide.js';
import { useApp, useMessages, useSlice, useWordsOf } from '../../ui/app-context.js';
import { Dialog } from '../../ui/dialog.js';
import { takeCourse } from '../lesson/course.js';
import { Legend } from './legend.js';
import '../../ui/kbd.css';
import '../../ui/check.css';
import './help.css';

/** Explains the page and its keyboard shortcuts. */
export function Help({ onClose }: { readonly onClose: () => void }) {
  const { raftarium } = useApp();
  const { help } = useMessages();
  const words = useWordsOf(guideWords);
  return (
    <Dialog title={help.title} close={help.close} className="help" onClose={onClose}>
      <p>{words.help.intro}</p>
      <p>{words.help.covers}</p>
      <div className="principles">
        <dl>
          {words.help.principles.map(([what, is]) => (
            <div key={what}>
              <dt>{what}</dt> <dd>{is}</dd>
            </div>
          ))}
        </dl>
        <button
          type="button"
          className="primary"
          onClick={() => {
            onClose();
            takeCourse(raftarium);
          }}
        >
          <GraduationCap size={17} aria-hidden="true" /> {words.help.lessons}
        </button>
      </div>

      {window.matchMedia('(pointer: coarse)').matches && <Touch words={words.help} />}
      <Legend words={words.legend} />
      <Keys words={words.help} />
      <p className="note">{words.help.paper}</p>
    </Dialog>
  );
}

function Touch({ words }: { readonly words: (typeof guideWords)['en']['help'] }) {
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

function Keys({ words }: { readonly words: (typeof guideWords)['en']['help'] }) {
  const { raftarium } = useApp();
  const letterKeys = useSlice((state) => state.preferences.letterKeys);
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
          onChange={(event) => raftarium.prefer({ letterKeys: event.target.checked })}
        />
        {words.keysNote}
      </label>
    </section>
  );
}
