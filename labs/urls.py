from django.urls import path
from django.views.generic import RedirectView

from labs.consumers import RunConsumer
from labs.pages import compare, hosts, lab, pictures, real, runs, sweeps, traces

app_name = "labs"

urlpatterns = [
    path("labs/", RedirectView.as_view(url="/practice/labs/"), name="labs"),
    path("labs/<slug:slug>/", lab.lab, name="lab"),
    path("labs/<slug:slug>/runs/", lab.create_run, name="create_run"),
    path("labs/<slug:slug>/compare/", compare.start_pair, name="start_pair"),
    path("labs/<slug:slug>/beginning/", lab.beginning, name="beginning"),
    path("labs/<slug:slug>/source/", lab.source, name="source"),
    path("labs/<slug:slug>/subjects/", lab.subjects, name="subjects"),
    path("labs/<slug:slug>/pictures/<slug:name>.js", pictures.serve_picture, name="picture"),
    path("labs/<slug:slug>/hosts/", hosts.offer, name="hosts"),
    path("labs/<slug:slug>/recordings/<slug:figure>/", real.demonstration, name="demonstration"),
    path("runs/<uuid:run_id>/end/", hosts.end, name="end"),
    path("runs/", runs.run_list, name="runs"),
    path("runs/import/", runs.import_file, name="import"),
    path("runs/<uuid:run_id>/", lab.run, name="run"),
    path("runs/<uuid:run_id>/family/", compare.lineage_of, name="family"),
    path("runs/<uuid:a>/beside/<uuid:b>/", compare.side_by_side, name="beside"),
    path("runs/<uuid:run_id>/name/", runs.rename, name="rename"),
    path("runs/<uuid:run_id>/duplicate/", runs.duplicate, name="duplicate"),
    path("runs/<uuid:run_id>/delete/", runs.delete, name="delete"),
    path("runs/<uuid:run_id>/export/", runs.export, name="export"),
    path("runs/<uuid:run_id>/copy/", runs.copy, name="copy"),
    path("runs/<uuid:run_id>/share/", runs.share, name="share"),
    path("runs/<uuid:run_id>/requests/", traces.ask, name="requests"),
    path("runs/<uuid:run_id>/seeds/", sweeps.begin, name="sweep"),
    path("sweeps/<uuid:sweep>/", sweeps.look, name="sweep_look"),
    path("sweeps/<uuid:sweep>/cancel/", sweeps.cancel, name="sweep_cancel"),
    path("shared/<str:key>/", runs.shared, name="shared"),
]

websocket_urlpatterns = [path("ws/runs/<uuid:run_id>/", RunConsumer.as_asgi())]
