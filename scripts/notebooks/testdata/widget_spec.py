"""Checks a JSON list of a kernel's messages, on standard input, against version 2 of the Jupyter widget protocol.

The specification of the models is generated from the classes of ipywidgets, so those classes validate each state.
"""
import json
import sys
from typing import Any

import ipywidgets

IDENTITY = [f'_{side}_{part}' for side in ('model', 'view') for part in ('module', 'module_version', 'name')]
VIEW = 'application/vnd.jupyter.widget-view+json'
models: dict[str, Any] = {}


def resolve(value: Any) -> Any:
    """Replaces references by their models, which must be open."""
    if isinstance(value, list):
        return [resolve(item) for item in value]
    if isinstance(value, str) and value.startswith('IPY_MODEL_'):
        return models[value.removeprefix('IPY_MODEL_')]
    return value


def check_state(model: Any, data: dict[str, Any]) -> None:
    assert data['buffer_paths'] == [], data
    for key, value in data['state'].items():
        model.traits(sync=True)[key].validate(model, resolve(value))
        assert key not in IDENTITY or value == getattr(model, key), (key, value)


for message in json.load(sys.stdin):
    kind, content = message['Kind'], message['Content']
    data = content.get('data')
    if kind == 'comm_open':
        assert content['target_name'] == 'jupyter.widget' and message['Metadata'] == {'version': '2.0.0'}, message
        assert content['comm_id'] not in models, message
        model_class = ipywidgets.widgets.widget._registry.get(*(data['state'][key] for key in IDENTITY))
        models[content['comm_id']] = model_class()
        check_state(models[content['comm_id']], data)
    elif kind == 'comm_msg':
        assert data['method'] == 'update', message
        check_state(models[content['comm_id']], data)
    elif kind == 'comm_close':
        del models[content['comm_id']]
    elif kind == 'display_data' and VIEW in data:
        assert data[VIEW].pop('model_id') in models, message
        assert data[VIEW] == {'version_major': 2, 'version_minor': 0}, message
        assert set(data) == {VIEW, 'text/plain', 'text/html'}, message
