/* Opens a class from the editor, a link, a file or a web server. */
import { deepEqual } from 'fast-equals';
import type { ValidationResult } from '../../../../core/history/validation.js';
import type { ClassDocument } from '../../../../formats/class-document.js';
import { formatClassFile, parseClassFile } from '../../../../formats/class-file.js';
import {
  decodeClassLink,
  encodeClassLink,
  type LinkedClass,
} from '../../../../formats/class-link.js';
import { decodeTextFile, toDecodeProblem } from '../../../../formats/decode-text-file.js';
import { findUndecodableCharacter } from '../../../../formats/diagnose-json-errors.js';
import { MAX_RUN_FILE_BYTES, looksLikeClassFile } from '../../../../formats/run-file.js';
import { textDraftKey } from '../../../store/state/drafts.js';
import type { Raftarium } from '../../../store/store.js';
import { fetchFile } from '../../../urls/fetch-file.js';
import { CLASS_HASH_PREFIX, remoteLessonUrl } from '../../../urls/page-urls.js';
import { resumeClass, runClass } from './class-runner.js';
import { editClasses } from './return-to-editor.js';

/** The file of the presented class, if the address does not contain that class. It lets a reload continue. */
const PRESENTED_CLASS = textDraftKey('class.presented');

/** Presents a class from the item at an index. `url` is that of its hosted file. Returns false if it has no items. */
export async function presentClassDocument(
  raftarium: Raftarium,
  document: ClassDocument,
  at: number,
  url: string | null = null,
): Promise<boolean> {
  raftarium.showProblems(document.items.length === 0 ? [{ kind: 'empty-class' }] : []);
  if (document.items.length === 0) return false;
  const link = url === null ? await encodeClassLink(document) : null;
  raftarium.drafts.write(PRESENTED_CLASS, link === null ? formatClassFile(document) : undefined);
  await runClass(raftarium, { document, url, link: link ?? '' }, at);
  return true;
}

/** Presents the class in a file. If the editor is open, or there are several files, they open there instead. */
export async function openClassFiles(
  raftarium: Raftarium,
  texts: readonly string[],
  url: string | null = null,
  at = 0,
): Promise<boolean> {
  const results = texts.map(parseClassFile);
  raftarium.showProblems(results.flatMap((result) => (result.ok ? [] : result.problems)));
  if (!results.every((result) => result.ok)) return false;
  const documents = results.map(({ value }) => value);
  if (isEditorOpen(raftarium) || documents.length > 1) editClasses(raftarium, documents);
  else if (!(await presentClassDocument(raftarium, documents[0]!, at, url))) return false;
  const ignored = results.flatMap((result) => result.ignored ?? []);
  const garbled = texts.map(findUndecodableCharacter).find(Boolean) ?? null;
  const doubleTitles = results.flatMap((result) => result.doubleTitles ?? []);
  if (ignored.length + doubleTitles.length > 0 || garbled !== null)
    raftarium.setLoadNotes({ ignored, garbled, doubleTitles, difference: null });
  return true;
}

const isEditorOpen = ({ store }: Raftarium): boolean => store.getState().sheet === 'class';

/** Opens the first item of a class's address, or the one where the lecturer was. Returns false if it has no items. */
export async function openClassFromHash(raftarium: Raftarium, hash: string): Promise<boolean> {
  const { link, document, at, problems } = await readHash(hash);
  const url = link === '' ? remoteLessonUrl() : null;
  if (url !== null) return openHostedClass(raftarium, url, at);
  const isOpen = await presentClassDocument(
    raftarium,
    (link === '' && classOfTab(raftarium)) || document,
    at,
  );
  if (problems.length > 0) raftarium.showProblems(problems);
  return isOpen;
}

/**
 * Continues a class after a reload. If its hosted file has been corrected, the current item is opened again. If the file
 * no longer loads, the tab's copy continues, with the error that new visitors get.
 */
export async function resumeClassFromHash(raftarium: Raftarium, hash: string): Promise<void> {
  const { link, document, at } = await readHash(hash);
  if (link !== '') return resumeClass(raftarium, { document, link, url: null }, at);
  const [url, shown] = [remoteLessonUrl(), classOfTab(raftarium)];
  const hosted = url === null ? null : await fetchClass(url);
  if (hosted?.ok === true && !deepEqual(hosted.value, shown))
    await presentClassDocument(raftarium, hosted.value, at, url);
  else if (shown !== null) await resumeClass(raftarium, { document: shown, link, url }, at);
  if (hosted?.ok === false) raftarium.showProblems(hosted.problems);
}

/** Opens a link to a class or to its hosted file in the editor. Returns false for any other text. */
export async function openPastedClassLink(raftarium: Raftarium, pasted: string): Promise<boolean> {
  const [address = '', text = ''] = pasted.trim().split(CLASS_HASH_PREFIX);
  const { link, document, problems } = await readHash(CLASS_HASH_PREFIX + text);
  if (link !== '') {
    if (document.items.length > 0) editClasses(raftarium, [document]);
    raftarium.showProblems(problems);
    return true;
  }
  const url = hostedFileIn(address);
  const file = url === null ? null : await fetchText(url);
  if (file?.ok !== true || !looksLikeClassFile(file.value)) return false;
  await openClassFiles(raftarium, [file.value]);
  return true;
}

/** Returns the absolute URL after `?lesson=` in an address, or null if the text has none. */
function hostedFileIn(address: string): string | null {
  try {
    const file = remoteLessonUrl(new URL(address));
    return file === null ? null : new URL(file, address).href;
  } catch {
    return null;
  }
}

/** Reads a class's hash. `link` is its text without the position. */
async function readHash(hash: string): Promise<LinkedClass & { readonly link: string }> {
  const text = hash.slice(CLASS_HASH_PREFIX.length);
  return { ...(await decodeClassLink(text)), link: text.replace(/&at=[^&]*|^\p{P}+$/u, '') };
}

async function openHostedClass(raftarium: Raftarium, url: string, at: number): Promise<boolean> {
  const file = await fetchText(url);
  if (!file.ok) raftarium.showProblems(file.problems);
  return file.ok && openClassFiles(raftarium, [file.value], url, at);
}

async function fetchClass(url: string): Promise<ReturnType<typeof parseClassFile>> {
  const file = await fetchText(url);
  return file.ok ? parseClassFile(file.value) : file;
}

async function fetchText(url: string): Promise<ValidationResult<string>> {
  const file = await fetchFile(url, MAX_RUN_FILE_BYTES);
  if (!file.ok) return file;
  const { name, arrayBuffer } = file.value;
  const decoded = await decodeTextFile(new Uint8Array(await arrayBuffer()), MAX_RUN_FILE_BYTES);
  if ('text' in decoded) return { ok: true, value: decoded.text };
  return { ok: false, problems: [toDecodeProblem(decoded.why, name, MAX_RUN_FILE_BYTES)] };
}

function classInFile(file: string | undefined): ClassDocument | null {
  const parsed = parseClassFile(file ?? '');
  return parsed.ok ? parsed.value : null;
}

const classOfTab = ({ drafts }: Raftarium): ClassDocument | null =>
  classInFile(drafts.read(PRESENTED_CLASS));
