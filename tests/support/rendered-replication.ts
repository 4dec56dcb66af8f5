import { createElement, type ReactElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { DiagramLayersContext, type DiagramLayers } from '../../src/app/diagrams/diagram-layers.js';
import { ReplicationView } from '../../src/app/diagrams/replication/replication-view.js';
import type { Raftarium } from '../../src/app/store/store.js';
import { AppProvider, type AppContextValue } from '../../src/app/ui/app-context.js';

export const renderReplication = (page: Raftarium): string =>
  renderInPage(page, createElement(ReplicationView, { isPicture: true }));

/** Renders a part of the page without a browser. The features' layers are empty. */
export function renderInPage(page: Raftarium, part: ReactElement): string {
  const raftarium = { ...page, store: { ...page.store, getInitialState: page.store.getState } };
  const layers = new Proxy({} as DiagramLayers, { get: () => () => null });
  return renderToStaticMarkup(
    createElement(
      AppProvider,
      { value: { raftarium } as AppContextValue },
      createElement(DiagramLayersContext, { value: layers }, part),
    ),
  );
}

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
