import { checkInRange, isJsonObject, ownField } from '../../../core/history/json-validators.js';
import { RUN_FILE_VERSION } from '../../../core/history/run-file-json.js';
import type { DoubleTitle } from '../../../teaching/scenarios/load-warnings.js';
import { fileVersionOf } from './file-version.js';

/** It was also the default version of a class's runs, until version 17. */
const FIRST_CLASS_VERSION = 12;

export interface MigratedClassFile {
  /** The file in today's format. It is not validated. */
  readonly json: unknown;
  /** The items of a file of version 12 whose run has a title that differs from the item's. */
  readonly doubleTitles: readonly DoubleTitle[];
}

/** Converts a class file of any version. Its runs keep their own versions, and are converted when they are read. */
export function migrateClassFile(file: object): MigratedClassFile {
  const version = fileVersionOf(file);
  checkInRange(version, 'raftarium', FIRST_CLASS_VERSION, RUN_FILE_VERSION);
  const json = { ...file, raftarium: RUN_FILE_VERSION };
  const items = ownField(file, 'items');
  if (version >= 17 || !Array.isArray(items)) return { json, doubleTitles: [] };
  // In version 12, a run did not take its title from its item.
  const hasOwnTitles = version < 13;
  const defaults = { raftarium: FIRST_CLASS_VERSION, ...(hasOwnTitles && { title: null }) };
  const withDefaults = (item: unknown): unknown =>
    isRunItem(item) ? { ...item, run: { ...defaults, ...item.run } } : item;
  return {
    json: { ...json, items: items.map(withDefaults) },
    doubleTitles: hasOwnTitles ? items.flatMap(findDoubleTitle) : [],
  };
}

const isRunItem = (item: unknown): item is { readonly run: object } =>
  isJsonObject(item) && isJsonObject(ownField(item, 'run'));

function findDoubleTitle(item: unknown): readonly DoubleTitle[] {
  if (!isRunItem(item)) return [];
  const [ofItem, ofRun] = [item, item.run].map((one) => ownField(one, 'title'));
  return typeof ofItem === 'string' && typeof ofRun === 'string' && ofRun !== ofItem
    ? [{ ofItem, ofRun }]
    : [];
}
