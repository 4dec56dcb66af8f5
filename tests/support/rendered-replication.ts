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

/** Returns the text of the first element with a class, or an empty text. Such elements must not be nested in their own kind. */
export function textOfClass(html: string, name: string): string {
  const inner = new RegExp(`<(\\w+) class="${name}[" ].*?</\\1>`, 's').exec(html)?.[0] ?? '';
  return inner.replaceAll(/<.*?>/g, ' ').replaceAll(/\s+/g, ' ').trim();
}
