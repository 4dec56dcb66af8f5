/* Runs after the templates have been parsed. Shows one of them, and requests the files for the view that replaces it. */
import { readEarlyVisit } from './early-visit.js';
import { dispatchFailedStart, listenForFailedStart } from './failed-start.js';
import { addLinkElement } from './file-requests.js';
import { contentInUrl } from './url-content.js';

const { isFirst, language } = readEarlyVisit();
const root = document.getElementById('root')!;

listenForFailedStart(root, language);
requestFilesForUrl();
if (parent === window) showPrerenderedView();

/** Starts to fetch the files that this URL will need. `scripts/build/first-paint.ts` lists them. */
function requestFilesForUrl(): void {
  const [kind, name] = contentInUrl();
  // Only its content tells whether a run is a lesson.
  const mayBeLesson =
    new URLSearchParams(location.search).has('lesson') || location.hash.startsWith('#run=');
  const isLink = kind !== undefined || mayBeLesson || location.hash.includes('=');
  const needs = [language, isLink && 'link', kind, `${kind}/${name}`, mayBeLesson && 'lesson'];
  const files = JSON.parse(root.dataset['files']!) as Record<string, readonly string[]>;
  for (const href of new Set(needs.flatMap((need) => (need && files[need]) || []))) {
    // A missing script makes its import fail, but nothing else would notice a missing style sheet.
    if (href.endsWith('.css'))
      addLinkElement('stylesheet', href).addEventListener('error', dispatchFailedStart);
    else addLinkElement('modulepreload', href);
  }
}

/** Shows the template that is most likely to match what `src/main.tsx` will render. In development, there is none. */
function showPrerenderedView(): void {
  const id = `${isFirst ? 'first' : 'other'}-${language}`;
  const template = document.getElementById(id) as HTMLTemplateElement | null;
  if (template === null) return;
  root.replaceChildren(template.content);
  document.documentElement.lang = language === 'zh' ? 'zh-CN' : 'en';
  const title = location.hash ? null : root.getAttribute(`data-title-${language}`);
  if (title !== null) document.getElementById('first-title')!.textContent = title;
  root.firstChild!.addEventListener('click', recordEarlyClick);
}

/** Records a click on a button, so that it can be replayed once the main scripts have loaded. */
function recordEarlyClick(event: Event): void {
  const button = (event.target as Element).closest('button');
  root.dataset['pressed'] = button?.ariaLabel ?? button?.textContent ?? '';
  event.preventDefault();
}
