import { renderToStaticMarkup } from 'react-dom/server';
import { LANGUAGES, loadLanguage, type Language } from '../../src/i18n/languages.js';
import { GREETING, opening } from '../../src/app/store/default-run.js';
import { createRaftarium } from '../../src/app/store/store.js';
import { Actions } from '../../src/app/features/actions/actions.js';
import { createAnnouncer } from '../../src/app/ui/announcer.js';
import { AppProvider } from '../../src/app/ui/app-context.js';
import { Bar, FootMenu } from '../../src/app/shell/bar.js';
import { Sentence } from '../../src/app/diagrams/headline/headline.js';
import { Transport } from '../../src/app/features/playback/transport.js';

/** Opening states: for a newcomer, or with a run that only the scripts can read. */
const KINDS = ['first', 'other'] as const;

const languages = Object.keys(LANGUAGES) as Language[];
await Promise.all(languages.map(loadLanguage));

/** The first view before any script has loaded: a template for each language and opening state. */
export const shells = languages
  .flatMap((language) =>
    KINDS.map(
      (kind) =>
        `<template id="${kind}-${language}" data-words="${language}">${shell(language, kind)}</template>`,
    ),
  )
  .join('');

function shell(language: Language, kind: (typeof KINDS)[number]): string {
  const raftarium = createRaftarium(opening, {
    theme: 'light',
    language,
    text: 1,
    details: false,
    letterKeys: true,
    skipQuiet: true,
    everyEvent: false,
    newcomer: true,
  });
  if (kind === 'first') {
    raftarium.greet(GREETING);
    raftarium.play();
  } else {
    raftarium.tellSubject({ name: null, title: null, watch: null, expect: null });
  }
  const { store } = raftarium;
  // Server rendering uses a store's initial state.
  store.getInitialState = store.getState;
  const frames = { add: () => () => {} };
  return renderToStaticMarkup(
    <AppProvider
      value={{ raftarium, frames, announcer: createAnnouncer(), root: undefined as never }}
    >
      <div className="page">
        <Bar />
        <main>
          {kind === 'first' && (
            <>
              <Sentence />
              <Actions />
            </>
          )}
        </main>
        <Transport>
          <FootMenu />
        </Transport>
      </div>
    </AppProvider>,
  );
}
