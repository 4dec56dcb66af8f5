export const loadBlackScreen = () => import('./black-screen.js');
