import { lazyComponent } from '../../../ui/lazy-component.js';

export const loadRoles = () => import('./role-diagram.js');

export const RoleDiagram = lazyComponent(async () => (await loadRoles()).RoleDiagram);

export const RolePicture = lazyComponent(async () => (await loadRoles()).RolePicture);
