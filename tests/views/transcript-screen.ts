/* Reads what one screen says and emphasises, without a browser. */
import { createElement } from 'react';
import { currentHeadline } from '../../src/app/diagrams/headline/current-headline.js';
import { headlineKindOf } from '../../src/app/diagrams/headline/headline-source.js';
import { stopHeadlineOf } from '../../src/app/diagrams/headline/stop-headline.js';
import { stripResultOf } from '../../src/app/diagrams/replication/strip-content.js';
import { createStripMessageFinder } from '../../src/app/diagrams/replication/strip-message.js';
import { subjectMessagesOf } from '../../src/app/diagrams/subject/message-subject.js';
import { subjectOf } from '../../src/app/diagrams/subject/subject.js';
import { servePostMessageApi } from '../../src/app/features/sharing/embed/post-message-api.js';
import { PictureHeadline } from '../../src/app/features/sharing/export/picture-headline.js';
import type { ConsoleApi } from '../../src/app/store/console-api.js';
import { visibleHighlight } from '../../src/app/store/playback/visible-highlight.js';
import { visibleVerdicts } from '../../src/app/store/playback/visible-verdicts.js';
import type { Raftarium } from '../../src/app/store/store.js';
import { enReplication } from '../../src/i18n/en/replication.js';
import { formatVerdict } from '../../src/i18n/format-verdict.js';
import { loadedWords } from '../../src/i18n/languages.js';
import { zhReplication } from '../../src/i18n/zh/replication.js';
import { renderInPage } from '../support/render-in-page.js';

const STRIP_WORDS = { en: enReplication, zh: zhReplication };

/** Returns the headline that an embedding page is told. */
function frameHeadlineOf({ store, run }: Raftarium): string {
  let text = '';
  const parent = {
    postMessage: ({ sentence, why }: Record<string, string>) => (text = `${sentence} | ${why}`),
  } as unknown as Window;
  const stillStore = { ...store, subscribe: () => () => {} };
  Object.assign(globalThis, { window: new EventTarget() });
  servePostMessageApi(parent, { store: stillStore, run }, {} as ConsoleApi, null);
  Reflect.deleteProperty(globalThis, 'window');
  return text;
}

const pictureHeadlineOf = (page: Raftarium): string =>
  renderInPage(page, createElement(PictureHeadline))
    .replace('</h1>', ' | ')
    .replaceAll(/<.*?>/g, '');

/** Returns a function that gives the text of each part of the page's screen. */
export function createScreenRecorder(page: Raftarium): () => Record<string, string> {
  const findStripMessage = createStripMessageFinder(page.runSource);
  return () => {
    const state = page.store.getState();
    const message = findStripMessage(state);
    const parts: Record<string, string> = {
      kind: headlineKindOf(state),
      annotations: JSON.stringify(
        visibleHighlight(state)?.events.map(({ annotations }) => annotations) ?? [],
      ),
      subject: JSON.stringify([subjectOf(state), subjectMessagesOf(state).map(({ id }) => id)]),
      picture: pictureHeadlineOf(page),
      frame: frameHeadlineOf(page),
    };
    for (const language of ['en', 'zh'] as const) {
      const words = loadedWords(language);
      const { title, why = '' } = stopHeadlineOf(state, words) ?? currentHeadline(state, words);
      const result = message && stripResultOf(message, { ...words, strip: STRIP_WORDS[language] });
      parts[`headline-${language}`] = `${title} | ${why}`;
      parts[`verdicts-${language}`] = visibleVerdicts(state)
        .map(({ node, phrase }) => `${node} ${formatVerdict(words.verdicts, phrase)}`)
        .join(', ');
      parts[`strip-${language}`] = message
        ? `#${message.exchange.id} ${JSON.stringify(result)}`
        : '';
    }
    return parts;
  };
}
