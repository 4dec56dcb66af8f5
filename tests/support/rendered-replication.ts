import { createElement } from 'react';
import { ReplicationView } from '../../src/app/diagrams/replication/replication-view.js';
import type { Raftarium } from '../../src/app/store/store.js';
import { renderInPage } from './render-in-page.js';

export const renderReplication = (page: Raftarium): string =>
  renderInPage(page, createElement(ReplicationView, { isPicture: true }));

/** Returns the text of the first element with a class, including its descendants. Returns an empty text if there is none. */
export function textOfClass(html: string, name: string): string {
  const start = new RegExp(`<(\\w+) class="${name}[" ]`).exec(html);
  if (start === null) return '';
  const rest = html.slice(start.index);
  let depth = 0;
  const end = [...rest.matchAll(new RegExp(`<(/?)${start[1]}\\b`, 'g'))].find(
    ([, slash]) => (depth += slash ? -1 : 1) === 0,
  );
  return rest.slice(0, end?.index).replaceAll(/<.*?>/g, ' ').replaceAll(/\s+/g, ' ').trim();
}
