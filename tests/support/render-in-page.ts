import { createElement, type ReactElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { DiagramLayersContext, type DiagramLayers } from '../../src/app/diagrams/diagram-layers.js';
import type { Raftarium } from '../../src/app/store/store.js';
import { AppProvider, type AppContextValue } from '../../src/app/ui/app-context.js';

/** Renders a part of the page without a browser. The features' layers are empty. */
export function renderInPage(page: Raftarium, part: ReactElement): string {
  // Outside a browser, React reads a store's initial state.
  const store = { ...page.store, getInitialState: page.store.getState };
  const raftarium: Raftarium = { ...page, store, drawnStore: { ...page.drawnStore, ...store } };
  const layers = new Proxy({} as DiagramLayers, { get: () => () => null });
  return renderToStaticMarkup(
    createElement(
      AppProvider,
      { value: { raftarium } as AppContextValue },
      createElement(DiagramLayersContext, { value: layers }, part),
    ),
  );
}
