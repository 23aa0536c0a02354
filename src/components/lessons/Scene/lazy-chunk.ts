/** The entry point of the lazily loaded chunk with the scenes and their view. */
export { scenes } from '../../../scenes/index.ts';
export { SceneView } from './SceneView.tsx';
